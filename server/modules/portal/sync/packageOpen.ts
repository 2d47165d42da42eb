/**
 * Decrypts an offline package, finds the device that signed it and verifies the signature. The input is untrusted: each kind of failure has
 * its own error, which reveals nothing further.
 */
import { createHash } from 'node:crypto'
import { promisify } from 'node:util'
import { inflateRaw } from 'node:zlib'
import { compactDecrypt, compactVerify, importJWK } from 'jose'
import type { z } from 'zod'
import { PackageContent, packageType, PackedFile, packedFileType } from '#contract/portal/packages'
import { type Context, DomainError, parseJoseHeader, readJson, type Secrets, type RunInTransaction } from '#platform'
import { type Device, findDevice } from './packageKeys.ts'

/** Limit on the decompressed size, against decompression bombs. */
const maxContentBytes = 2 * 1024 * 1024

export interface OpenedPackage {
  content: z.output<typeof PackageContent>
  /** SHA-256 of the signed payload. It stays the same when the package is re-encrypted. */
  hash: Buffer
  device: Device
}

/** @throws DomainError PACKAGE_FOR_ANOTHER, PACKAGE_DAMAGED, PACKAGE_KEY_UNKNOWN, PACKAGE_CONTENT */
export async function openPackage(ctx: Context, secrets: Secrets, sealed: string): Promise<OpenedPackage> {
  const signed = await decrypt(secrets, sealed, packageType)
  const device = await signerOf(ctx, signed, packageType)
  const compressed = await verify(signed, device)
  const content = await parseContent(compressed)
  if (content.accountId !== device.accountId) throw unknownKeyError()
  return { content, hash: createHash('sha256').update(compressed).digest(), device }
}

/**
 * Decrypts and verifies a file. Files are large, so this happens outside a transaction.
 * @throws DomainError as `openPackage`
 */
export async function openFile(within: RunInTransaction, secrets: Secrets, sealed: string) {
  const signed = await decrypt(secrets, sealed, packedFileType)
  const device = await within((ctx) => signerOf(ctx, signed, packedFileType))
  const bytes = await verify(signed, device)
  const header = PackedFile.safeParse(parseJoseHeader(signed))
  if (!header.success) throw invalidContentError()
  return { ...header.data, bytes, device }
}

async function signerOf(ctx: Context, signed: string, type: string): Promise<Device> {
  const header = parseJoseHeader(signed)
  if (header === undefined) throw invalidContentError()
  const { kid, typ } = header
  const device = typ === type && typeof kid === 'string' ? await findDevice(ctx, kid) : undefined
  if (device === undefined) throw unknownKeyError()
  return device
}

async function decrypt(secrets: Secrets, sealed: string, type: string): Promise<string> {
  const header = parseJoseHeader(sealed)
  if (header?.['cty'] !== type) throw notAPackageError()
  const pair = secrets.packages.find(({ publicKey }) => publicKey.kid === header['kid'])
  if (pair === undefined) throw wrongPlatformError()
  try {
    const { plaintext } = await compactDecrypt(sealed, pair.privateKey, {
      keyManagementAlgorithms: ['ECDH-ES+A256KW'],
      contentEncryptionAlgorithms: ['A256GCM'],
      maxDecompressedLength: maxContentBytes,
    })
    return Buffer.from(plaintext).toString('latin1')
  } catch {
    throw damagedError()
  }
}

async function verify(signed: string, { key }: Device): Promise<Buffer> {
  try {
    return Buffer.from((await compactVerify(signed, await importJWK(key, 'ES256'), { algorithms: ['ES256'] })).payload)
  } catch {
    throw unknownKeyError()
  }
}

async function parseContent(compressed: Buffer): Promise<OpenedPackage['content']> {
  try {
    const json = (await promisify(inflateRaw)(compressed, { maxOutputLength: maxContentBytes })) as Buffer
    const parsed = PackageContent.safeParse(readJson(json))
    if (parsed.success) return parsed.data
  } catch {
    // Fall through: the carrier gets the same error for any invalid content.
  }
  throw invalidContentError()
}

const packageError = (code: string, zh: string, en: string) => new DomainError(code, { status: 400, sentence: { zh, en } })

const notAPackageError = () =>
  new DomainError('INVALID', {
    fields: [
      { path: 'body.sealed', message: '非本平台的离线数据包，请核对文件 / not an offline package from this platform; check the file' },
    ],
  })
const wrongPlatformError = () =>
  packageError(
    'PACKAGE_FOR_ANOTHER',
    '离线数据包属于其他平台或密钥不匹配，无法导入。请上传至原平台，或由导出人联网后重新导出。',
    'The package is for another platform or an unknown key. Upload it to that platform, or ask its author to go online and export again.',
  )
const damagedError = () =>
  packageError(
    'PACKAGE_DAMAGED',
    '离线数据包已被修改或不完整，未导入任何数据。请重新扫码或拷贝文件。',
    'The package is altered or incomplete, so nothing was imported. Scan the codes or copy the file again.',
  )
const unknownKeyError = () =>
  packageError(
    'PACKAGE_KEY_UNKNOWN',
    '离线数据包的签名设备未登记，未导入任何数据。请导出人在本人登录的手机上重新导出。',
    'The package was not signed by a registered phone, so nothing was imported. Ask its author to export again on their own phone.',
  )
const invalidContentError = () =>
  packageError(
    'PACKAGE_CONTENT',
    '离线数据包格式无法识别，可能由更高版本的应用生成，未导入任何数据。请联系系统管理员。',
    'The package format is unknown, so nothing was imported. It may come from a later version. Contact the system administrator.',
  )
