/** Exports a package as a one-line text file, which every transfer method accepts (Bluetooth, cable, chat, memory card). */
import { shortPackageId } from '../../../../shared/package/frames.ts'

function toPackageFile(packageId: string, sealed: string): File {
  return new File([`${sealed}\n`], `yigongli-${shortPackageId(packageId)}.txt`, { type: 'text/plain' })
}

/** Returns true if the browser can share the file with another app or device. */
export function canSharePackage(packageId: string, sealed: string): boolean {
  return 'canShare' in navigator && navigator.canShare({ files: [toPackageFile(packageId, sealed)] })
}

/** Opens the share dialog. Falls back to a download on failure, but not if the user cancels. */
export async function sharePackage(packageId: string, sealed: string): Promise<void> {
  try {
    await navigator.share({ files: [toPackageFile(packageId, sealed)] })
  } catch (error) {
    if ((error as Error).name !== 'AbortError') downloadPackage(packageId, sealed)
  }
}

export function downloadPackage(packageId: string, sealed: string): void {
  const file = toPackageFile(packageId, sealed)
  const link = document.createElement('a')
  link.href = URL.createObjectURL(file)
  link.download = file.name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}
