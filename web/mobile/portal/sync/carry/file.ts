/** Exports a package as a one-line text file, which every transfer method accepts (Bluetooth, cable, chat, memory card). */
import { shortName } from '../../../../shared/package/frames.ts'

function fileOf(packageId: string, sealed: string): File {
  return new File([`${sealed}\n`], `yigongli-${shortName(packageId)}.txt`, { type: 'text/plain' })
}

/** Returns true if the browser can share the file with another app or device. */
export function canShare(packageId: string, sealed: string): boolean {
  return 'canShare' in navigator && navigator.canShare({ files: [fileOf(packageId, sealed)] })
}

/** Opens the share dialog. Falls back to a download on failure, but not if the user cancels. */
export async function share(packageId: string, sealed: string): Promise<void> {
  try {
    await navigator.share({ files: [fileOf(packageId, sealed)] })
  } catch (error) {
    if ((error as Error).name !== 'AbortError') save(packageId, sealed)
  }
}

export function save(packageId: string, sealed: string): void {
  const file = fileOf(packageId, sealed)
  const link = document.createElement('a')
  link.href = URL.createObjectURL(file)
  link.download = file.name
  link.click()
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000)
}
