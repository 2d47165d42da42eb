declare module '*.css'
declare module 'virtual:/tokens.css'
declare module '*?no-inline' {
  const url: string
  export default url
}
