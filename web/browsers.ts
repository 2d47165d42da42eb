/**
 * The minimum supported browser versions, defined only here. The build targets them. `npm run check` rejects features they lack and a
 * README that lists other versions (server/test/static/browsers.ts). Users of older browsers see a warning.
 */
export const minBrowserVersions = { chrome: 90, safari: 16.4, firefox: 115 } as const

/** Display names of the minimum browser versions. */
export const minBrowserNames: readonly string[] = [
  `Chrome ${minBrowserVersions.chrome}`,
  `Firefox ${minBrowserVersions.firefox}`,
  `Safari ${minBrowserVersions.safari}`,
]

/** The same versions as Vite names them. */
export const buildTargets: string[] = Object.entries(minBrowserVersions).map(([name, version]) => `${name}${version}`)
