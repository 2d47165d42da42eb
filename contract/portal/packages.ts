/**
 * Offline packages: a user's offline commands, signed by their device and encrypted for the platform, which any other user can carry to a
 * network. Format: JSON → DEFLATE → JWS (ES256, RFC 7515) → JWE (ECDH-ES+A256KW, A256GCM, `zip: DEF`, RFC 7516), compact.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Act } from './sync.ts'
import { Done, Id, idParams, line, Moment } from '../schemas.ts'

/** 32 bytes of a coordinate on P-256. */
const Coordinate = z.string().regex(/^[\w-]{43}$/, '需要 43 个字符的 base64url 坐标 / must be a base64url coordinate of 43 characters')
/** A public key on P-256 (RFC 7517). */
export const EcKey = z.strictObject({ kty: z.literal('EC'), crv: z.literal('P-256'), x: Coordinate, y: Coordinate })
/** A public key with its thumbprint (RFC 7638) as `kid`. */
const KeyWithId = z.object({ ...EcKey.shape, kid: z.string() })

/** Distinct JWS `typ` values, so that a package, a file and a receipt cannot be confused. */
export const packageType = 'yigongli-package+jws'
export const packedFileType = 'yigongli-file+jws'
export const receiptType = 'yigongli-receipt+jws'

/** Maximum offline commands per package. The rest go into the next package. */
export const mostActs = 200

/** The signed payload. `madeAt` comes from the device's clock and is used only for display order. */
export const PackageContent = z.strictObject({
  packageId: Id,
  accountId: Id,
  madeAt: Moment,
  acts: z
    .array(Act.extend({ id: Id }))
    .min(1)
    .max(mostActs),
})

/** The payload of a receipt, signed by the platform. It lists only command ids and no content, because the carrier can read it. */
export const ReceiptContent = z.object({
  packageId: Id,
  receivedAt: Moment,
  /** Ids of the commands whose result, applied or rejected, is stored. */
  actIds: z.array(Id),
})

export const getPackageKeys = operation({
  id: 'packages.getPackageKeys',
  method: 'GET',
  path: '/package-keys',
  summary: { zh: '获取交接包用的平台公钥', en: "Get the platform's public keys for offline packages" },
  access: { self: true },
  /** `seal` is the encryption key. A receipt is valid if any key in `receipts` signed it. */
  returns: z.object({ seal: KeyWithId, receipts: z.array(KeyWithId) }),
})

/** The private key cannot be exported from the device. The registration lasts as long as the session. */
export const putDeviceKey = operation({
  id: 'packages.putDeviceKey',
  method: 'PUT',
  path: '/me/device-key',
  summary: { zh: '登记本机的签名公钥', en: "Register this device's public signing key" },
  access: { self: true },
  body: EcKey,
  returns: z.object({ keyId: z.string(), sessionId: Id }),
  fails: ['KEY_MALFORMED'],
})

const CompactJwe = z.string().regex(/^[\w-]+(\.[\w-]*){4}$/, '非本平台的离线数据包 / not an offline package from this platform')

export const Delivered = z.object({
  packageId: Id,
  receivedAt: Moment,
  acts: z.int(),
  /** Number of rejected commands. Only their author sees the reasons. */
  refused: z.int(),
  /** True if any carrier had already delivered the package, so nothing was applied now. */
  repeated: z.boolean(),
  /** A compact JWS over ReceiptContent, for the author's phone. */
  receipt: z.string(),
})

/**
 * `keptAt` is when a station node stored the package. A package stored before its key's session ended is still applied. The value is
 * trusted only in the author's own session, since the author could repeat the commands by hand.
 */
const StoredAtQuery = z.strictObject({ keptAt: Moment.optional() })

/**
 * Any user can deliver a package. Its commands run as their author; the carrier learns only how many there were and how many were rejected.
 */
export const putPackage = operation({
  id: 'packages.putPackage',
  method: 'PUT',
  path: '/packages/:packageId',
  slow: true,
  summary: { zh: '送达交接包', en: 'Deliver an offline package' },
  access: { self: true },
  params: idParams('packageId'),
  query: StoredAtQuery,
  body: z.strictObject({ sealed: CompactJwe.max(700_000, '离线数据包过大，请分批导出 / the package is too large; export in batches') }),
  returns: Delivered,
  fails: ['PACKAGE_FOR_ANOTHER', 'PACKAGE_DAMAGED', 'PACKAGE_KEY_UNKNOWN', 'PACKAGE_SESSION_ENDED', 'PACKAGE_CONTENT', 'ID_TAKEN'],
})

/** A file's fields in the JWS protected header, besides `alg`, `kid` and `typ`. */
export const PackedFile = z.object({ fileId: Id, name: line(120) })

/** The size of a 20 MiB file after two rounds of base64url encoding. */
export const mostSealedBytes = 36 * 1024 * 1024

/**
 * The body is the file's bytes → JWS → JWE, like a package but not compressed. The file is stored for its author, as with `files.putFile`.
 */
export const putPackedFile = operation({
  id: 'packages.putPackedFile',
  method: 'PUT',
  path: '/packed-files/:fileId',
  summary: { zh: '送达交接包引用的文件', en: 'Deliver a file that a package refers to' },
  access: { self: true },
  params: idParams('fileId'),
  query: StoredAtQuery,
  bodyType: 'bytes',
  bodyLimit: mostSealedBytes,
  returns: Done,
  fails: [
    'PACKAGE_FOR_ANOTHER',
    'PACKAGE_DAMAGED',
    'PACKAGE_KEY_UNKNOWN',
    'PACKAGE_SESSION_ENDED',
    'PACKAGE_CONTENT',
    'FILE_NOT_READABLE',
    'FILE_TYPE_REFUSED',
    'QUOTA_FULL',
    'ID_TAKEN',
  ],
})

export const apiTag = { name: 'packages', description: '托人带的交接包 / Offline transfer packages' }
