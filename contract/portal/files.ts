/** Files: content-addressed, type sniffed, images re-encoded without EXIF. */
import { z } from 'zod'
import { listOperation } from '../listOperation.ts'
import { operation } from '../operation.ts'
import { Id, idParams, line, Day, Done, Moment, page, PageQuery } from '../schemas.ts'

export const File = z.object({ id: Id, name: z.string(), mediaType: z.string(), bytes: z.int(), sha256: z.string() })

/** For the `accept` attribute of a file input whose upload has `allow: 'office'`. */
export const officeExtensions = '.docx,.doc,.wps,.xlsx,.xls,.et'

/** A photo of 200 megapixels has up to about 60 MB, and is stored downscaled. */
export const uploadLimits = { pictureMegabytes: 80, otherMegabytes: 20 } as const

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
  bodyLimit: uploadLimits.pictureMegabytes * 1024 * 1024,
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

export const listUnusedFiles = listOperation({
  id: 'files.listUnusedFiles',
  method: 'GET',
  path: '/me/unused-files',
  summary: { zh: '查询本人未使用的文件', en: 'List my uploads that no record uses' },
  access: { self: true },
  query: PageQuery,
  sorts: ['name', 'bytes', 'createdAt'],
  returns: page(
    File.omit({ sha256: true }).extend({
      createdAt: Moment,
      deletesOn: Day.nullable().describe('Null: it is never deleted automatically'),
    }),
  ),
  fails: ['WRONG_STATE'],
})

export const deleteFile = operation({
  id: 'files.deleteFile',
  method: 'DELETE',
  path: '/files/:fileId',
  summary: { zh: '删除本人未使用的文件', en: 'Delete an upload of mine that no record uses' },
  access: { self: true },
  params: idParams('fileId'),
  returns: Done,
  fails: ['WRONG_STATE'],
})

export const apiTag = { name: 'files', description: '文件 / Files' }
