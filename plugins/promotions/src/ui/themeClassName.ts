import styles from './theme.module.css';

/** Styles the links and inputs of a page, or of a portal such as a drawer. */
export const themeClassName = styles.theme;
