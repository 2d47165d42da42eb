/** Matches a file extension, except under `/services/`, where a dot is part of a procedure code (`life.birth`). */
const filePattern = /^(?!\/services\/).*\.[a-z0-9]{1,12}$/i

/**
 * Returns true for pages of the mobile app, and false for the other apps, files and machine endpoints.
 * Import this only from the service worker. Code shared with a page is bundled as a separate chunk, and then the worker fails to start.
 */
export function isMobileAppPath(pathname: string): boolean {
  return (
    !/^\/(console|screen|verify|tv|exhibition|portal|api|assets|feeds|health|help|ready|metrics)(\/|$)/.test(pathname) &&
    !filePattern.test(pathname)
  )
}
