/** The keys of stored files, which are the same on disk and in a bucket. */
import { join, posix } from 'node:path'

/** Where earlier releases stored anonymous uploads. Their other files are plain and in no subfolder. */
export const plainFolder = 'strangers'
export const encryptedFolder = 'strangers-encrypted'
export const legacySubfolders = ['', plainFolder, encryptedFolder]
/** Holds all files in the current format. */
export const chunkedFolder = 'encrypted'
/** Holds the sealed keys of converted files. */
export const recoveryFolder = 'recovery-keys'
export const fileSubfolders = [...legacySubfolders, chunkedFolder, recoveryFolder]

/** The key of a file in the storage. @param sha256 the content's checksum in hex */
export const storedFileKey = (sha256: string, subfolder = ''): string => posix.join(subfolder, sha256.slice(0, 2), sha256)

/** SQL text for `storedFileKey` in `chunkedFolder`. @param sha256 an SQL expression, never input, for the checksum in hex */
export const chunkedKeySql = (sha256: string): string => `'${chunkedFolder}/' || left(${sha256}, 2) || '/' || ${sha256}`

/** The reverse of `storedFileKey`. @returns undefined for any other key */
export function parseFileKey(key: string): { key: string; sha256: string; subfolder: string } | undefined {
  const sha256 = posix.basename(key)
  const subfolder = /^[0-9a-f]{64}$/.test(sha256) ? fileSubfolders.find((each) => storedFileKey(sha256, each) === key) : undefined
  return subfolder === undefined ? undefined : { key, sha256, subfolder }
}

/** @param sha256 the content's checksum in hex */
export const storedFilePath = (folder: string, sha256: string, subfolder: string): string => join(folder, storedFileKey(sha256, subfolder))
