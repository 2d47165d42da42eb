/** 报到地点: where members from elsewhere are welcome, and which gatherings they may come to. */
import { z } from 'zod'
import { floatingWriters } from './floating.ts'
import { gatheringWriters } from './meetings.ts'
import { operation } from '../operation.ts'
import { Id, idParams, line, Moment, text, Version } from '../schemas.ts'

/** Where a floating member is welcome. */
export const HostPlace = z.object({
  organisationId: Id,
  organisationName: z.string(),
  kind: z.string(),
  areaCode: z.string(),
  areaName: z.string(),
  address: z.string(),
  hours: z.string(),
  languages: z.array(z.string()),
  route: z.string(),
  phone: z.string(),
  /** Takes reports, through this organisation. */
  takesIn: z.boolean(),
  /** Gatherings open to guests, soon. */
  activities: z.array(z.object({ organisationId: Id, gatheringId: Id, title: z.string(), plannedStart: Moment, place: z.string() })),
  version: Version,
})

export const listHosts = operation({
  id: 'floating.listHosts',
  method: 'GET',
  path: '/floating-hosts',
  summary: { zh: '找组织：附近的党群服务中心和流动党员党组织', en: 'Find a host: service centres and organisations of floating members' },
  access: { self: true },
  query: z.strictObject({
    /** Without it, the whole province. */
    areaCode: z
      .string()
      .regex(/^\d{2,12}$/)
      .optional(),
    q: text(40).default(''),
  }),
  returns: z.object({ items: z.array(HostPlace) }),
})

export const HostPlaceInput = z.strictObject({
  address: line(120),
  hours: line(80),
  languages: z.array(line(20)).max(10).default([]),
  route: text(200).default(''),
  phone: text(30).default(''),
  takesIn: z.boolean(),
  /** As the writer last saw the place; 0 while there is none. */
  version: Version.default(0),
})

export const putHostPlace = operation({
  id: 'floating.putHostPlace',
  method: 'PUT',
  path: '/organisations/:organisationId/host-place',
  summary: { zh: '公布报到地点：地址、开放时间、语言、怎么走', en: 'Publish where to report: address, hours, languages, way' },
  access: { may: 'write:floating', within: 'organisationId', expect: floatingWriters },
  params: idParams('organisationId'),
  body: HostPlaceInput,
  returns: HostPlace,
  fails: ['STALE_VERSION'],
})

export const getOpening = operation({
  id: 'floating.getOpening',
  method: 'GET',
  path: '/organisations/:organisationId/open-gatherings/:gatheringId',
  summary: { zh: '这次活动是否向流动党员开放', en: 'Is this gathering open to floating members?' },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId', 'gatheringId'),
  returns: z.object({ open: z.boolean() }),
  fails: ['NOT_FOUND'],
})

/** Opens a planned gathering to guests who are not assigned here. */
export const openToGuests = operation({
  id: 'floating.openToGuests',
  method: 'PUT',
  path: '/organisations/:organisationId/open-gatherings/:gatheringId',
  summary: { zh: '把一次活动向流动党员开放', en: 'Open a gathering to floating members' },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId', 'gatheringId'),
  body: z.strictObject({ open: z.boolean() }),
  returns: z.object({ open: z.boolean() }),
  fails: ['NOT_FOUND'],
})
