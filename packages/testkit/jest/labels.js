// @ts-check

const LABELABLE = /** @type {const} */ ([
  'HTMLButtonElement',
  'HTMLInputElement',
  'HTMLMeterElement',
  'HTMLOutputElement',
  'HTMLProgressElement',
  'HTMLSelectElement',
  'HTMLTextAreaElement',
]);

/**
 * Speeds up `labels`, which Testing Library reads for every control that it
 * checks. jsdom searches the page once per label for each control. This only
 * resolves the labels that name or contain the control, and returns an array.
 *
 * @param {import('jsdom').DOMWindow} window
 */
function speedUpLabels(window) {
  for (const name of LABELABLE) {
    const { prototype } = window[name];
    const fromJsdom = Object.getOwnPropertyDescriptor(prototype, 'labels')?.get;
    Object.defineProperty(prototype, 'labels', {
      /** @this {HTMLInputElement} */
      get() {
        if (!this.isConnected || this.type === 'hidden') {
          return fromJsdom?.call(this);
        }
        return Array.from(window.document.getElementsByTagName('label')).filter(
          label =>
            (label.htmlFor
              ? label.htmlFor === this.id
              : label.contains(this)) && label.control === this,
        );
      },
    });
  }
}

module.exports = { speedUpLabels };
