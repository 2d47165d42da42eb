/** Chooses the Node program of the media process, whose native library needs a newer glibc than the rest of the platform. */
import { existsSync } from 'node:fs'

/** `node-datachannel` calls `pthread_cond_clockwait`, which glibc has since 2.30. */
const minGlibcMinor = 30

/** The system's glibc version, such as `2.28`. Undefined on other systems. */
export function findGlibcVersion(): string | undefined {
  // The report would otherwise look up the host name of each open socket.
  Object.assign(process.report, { excludeNetwork: true })
  return (process.report.getReport() as { header: { glibcVersionRuntime?: string } }).header.glibcVersionRuntime
}

/** The running Node, or on an older system the offline bundle's launcher that gives it a glibc of its own (deploy/runtime.ts). */
export function findMediaNode(): string {
  const launcher = `${process.execPath}-glibc`
  return existsSync(launcher) && Number(findGlibcVersion()?.split('.')[1]) < minGlibcMinor ? launcher : process.execPath
}
