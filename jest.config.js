module.exports = require('@promotions/testkit/jest');
