/** Warnings from Material UI 4, jsdom and Backstage, which we cannot fix. */
const LIBRARY_WARNINGS = [
  /findDOMNode is deprecated/,
  /Support for defaultProps.*(MTable|Droppable)/s,
  /validateDOMNesting.*at CatalogTableToolbar/s,
  /unique "key" prop[^\n]*\n\s+at ExtensionBoundary/,
  /icons were registered as IconComponent/,
  /processedRuleToParse is not defined/,
];

/** Suppresses only these warnings, until mocks are restored. */
export function hideLibraryWarnings(): void {
  for (const level of ['warn', 'error'] as const) {
    const { [level]: log } = console;
    jest.spyOn(console, level).mockImplementation((...args) => {
      const text = args.map(String).join(' ');
      if (!LIBRARY_WARNINGS.some(warning => warning.test(text))) {
        log(...args);
      }
    });
  }
}
