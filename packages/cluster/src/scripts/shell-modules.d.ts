/** The build and the tests import a shell file as its text. */
declare module '*.sh' {
  const text: string;
  // eslint-disable-next-line proxpanel/no-restricted-syntax -- the build exports the text in this way
  export default text;
}
