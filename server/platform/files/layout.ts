/** Where stored files lie on disk. */
import { join, posix } from 'node:path'

/** Subfolders for anonymous uploads. Only earlier releases wrote to the plain one. */
export const plainFolder = 'strangers'
export const encryptedFolder = 'strangers-encrypted'
export const fileSubfolders = ['', plainFolder, encryptedFolder]

/** The key of a file in the storage. @param sha256 the content's checksum in hex */
export const storedFileKey = (sha256: string, subfolder = ''): string => posix.join(subfolder, sha256.slice(0, 2), sha256)

/** @param sha256 the content's checksum in hex */
export const storedFilePath = (folder: string, sha256: string, subfolder: string): string => join(folder, storedFileKey(sha256, subfolder))
