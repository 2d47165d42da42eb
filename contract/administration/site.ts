/** Site information 网站信息: the operator, filing numbers, and the maintenance or shutdown notice. Source: rule ANTI-7. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { Done, idParams, line, Moment, optionalVersion, Sentence, text, Version } from '../schemas.ts'
import { vocabulary, type Words } from '../vocabulary.ts'
import { topAdministrators } from './installation.ts'

export const siteNoticeKinds = vocabulary({
  MAINTENANCE: { zh: '维护公告', en: 'Maintenance notice' },
  SHUTDOWN: { zh: '停服公告', en: 'Shutdown notice' },
})

/** An empty text is not shown. */
const siteDetails = {
  operator: line(80),
  /** An office's public telephone number or mailbox. */
  contact: text(80).trim(),
  icpNumber: text(40)
    .trim()
    .regex(/^(|.ICP[备证]\s?\d{6,12}号(-\d+[A-Z]?)?)$/, '请按“滇ICP备00000000号-1”的格式填写 / write it like 滇ICP备00000000号-1'),
  policeNumber: text(40)
    .trim()
    .regex(/^(|.公网安备\s?\d{12,16}号?)$/, '请按“滇公网安备53000000000000号”的格式填写 / write it like 滇公网安备53000000000000号'),
  appNumber: text(60).trim(),
}

const noticeFields = {
  kind: z.enum(siteNoticeKinds),
  text: line(200),
  /** When the service stops. The notice itself shows as soon as it is saved. */
  startsAt: Moment,
  /** When the service is back and the notice disappears. Required for maintenance; null for a shutdown. */
  endsAt: Moment.nullable(),
}

/** Part of the branding, so that a page needs no further request. */
export const PublicSite = z.object({
  /** For users who cannot sign in. Empty if not set. */
  operator: z.string(),
  contact: z.string(),
  footer: z.array(z.object({ text: Sentence, href: z.string().nullable() })),
  notice: z.object({ ...noticeFields, heading: Sentence }).nullable(),
})

const path = '/organisations/:organisationId/site'

export const getSiteSettings = operation({
  id: 'site.getSiteSettings',
  method: 'GET',
  path,
  summary: { zh: '查询网站信息和公告', en: 'Get the site details and notice' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: z.object({
    details: z.object({ ...siteDetails, operator: z.string(), version: Version }),
    notice: z.object(noticeFields).nullable(),
    /** The latest notice, if its end has passed. Visitors no longer see it. */
    endedNotice: z.object(noticeFields).nullable(),
    /** For `putSiteNotice`. It stays the same when the notice ends. */
    noticeVersion: Version,
  }),
  fails: ['KIND_NOT_APPLICABLE'],
})

export const putSiteDetails = operation({
  id: 'site.putSiteDetails',
  method: 'PUT',
  path: `${path}/details`,
  summary: { zh: '修改主办单位、联系方式和备案号', en: 'Change the operator, contact and filing numbers' },
  access: topAdministrators,
  params: idParams('organisationId'),
  body: z.strictObject({ ...siteDetails, version: Version }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'STALE_VERSION'],
})

export const putSiteNotice = operation({
  id: 'site.putSiteNotice',
  method: 'PUT',
  path: `${path}/notice`,
  summary: { zh: '发布或替换维护、停服公告', en: 'Publish or replace the maintenance or shutdown notice' },
  access: topAdministrators,
  params: idParams('organisationId'),
  body: z.strictObject({ ...noticeFields, ...optionalVersion }),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE', 'STALE_VERSION'],
})

export const withdrawSiteNotice = operation({
  id: 'site.withdrawSiteNotice',
  method: 'DELETE',
  path: `${path}/notice`,
  summary: { zh: '撤回维护、停服公告', en: 'Withdraw the maintenance or shutdown notice' },
  access: topAdministrators,
  params: idParams('organisationId'),
  returns: Done,
  fails: ['KIND_NOT_APPLICABLE'],
})

export const auditNames: Record<string, Words> = {
  'site.details.changed': { zh: '修改网站信息', en: 'Change the site details' },
  'site.notice.published': { zh: '发布维护或停服公告', en: 'Publish a maintenance or shutdown notice' },
  'site.notice.withdrawn': { zh: '撤回维护或停服公告', en: 'Withdraw a maintenance or shutdown notice' },
}

export const apiTag = { name: 'site', description: '网站信息 / Site information' }
