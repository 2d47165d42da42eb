/** Files: content-addressed, type sniffed, images re-encoded without EXIF. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Id, idParams, line } from '../schemas.ts'

export const File = z.object({ id: Id, name: z.string(), mediaType: z.string(), bytes: z.int(), sha256: z.string() })

/** For the `accept` attribute of a file input whose upload has `allow: 'office'`. */
export const officeExtensions = '.docx,.doc,.wps,.xlsx,.xls,.et'

export const putFile = operation({
  id: 'files.putFile',
  method: 'PUT',
  path: '/files/:fileId',
  summary: { zh: '上传文件', en: 'Upload a file' },
  access: { self: true },
  params: idParams('fileId'),
  query: z.strictObject({
    name: line(120),
    allow: z.enum(['office']).optional().describe('`office` also accepts Word and Excel files without macros'),
  }),
  bodyType: 'bytes',
  bodyLimit: 20 * 1024 * 1024,
  returns: File,
  fails: ['FILE_NOT_READABLE', 'FILE_TYPE_REFUSED', 'TOO_LARGE', 'QUOTA_FULL', 'ID_TAKEN'],
})

export const getFile = operation({
  id: 'files.getFile',
  method: 'GET',
  path: '/files/:fileId/content',
  summary: { zh: '下载本人上传的文件', en: 'Download a file that I uploaded' },
  access: { self: true },
  params: idParams('fileId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND'],
})

export const apiTag = { name: 'files', description: '文件 / Files' }
