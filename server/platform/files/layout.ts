/** Where stored files lie on disk. */
import { join } from 'node:path'

/** Subfolders for anonymous uploads. Only earlier releases wrote to the plain one. */
export const plainFolder = 'strangers'
export const encryptedFolder = 'strangers-encrypted'
export const fileSubfolders = ['', plainFolder, encryptedFolder]

/** @param sha256 the content's checksum in hex */
export const storedFilePath = (folder: string, sha256: string, subfolder: string): string =>
  join(folder, subfolder, sha256.slice(0, 2), sha256)
