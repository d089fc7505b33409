/** The build and the tests import a configuration file as its text. */
declare module '*.conf' {
  const text: string;
  // eslint-disable-next-line proxpanel/no-restricted-syntax -- this is how the build gives it
  export default text;
}

declare module '*.pl' {
  const text: string;
  // eslint-disable-next-line proxpanel/no-restricted-syntax -- this is how the build gives it
  export default text;
}
