/** Host locations (报到地点), where floating members report their arrival, and the gatherings open to them. */
import { z } from 'zod'
import { floatingWriters } from './floating.ts'
import { gatheringWriters } from './meetings.ts'
import { operation } from '../operation.ts'
import { Id, idParams, line, Moment, text, Version } from '../schemas.ts'

/** A location that receives floating members. */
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
  /** True if this organisation registers arrivals. */
  takesIn: z.boolean(),
  /** Upcoming gatherings that are open to guests. */
  activities: z.array(z.object({ organisationId: Id, gatheringId: Id, title: z.string(), plannedStart: Moment, place: z.string() })),
  version: Version,
})

export const listHosts = operation({
  id: 'floating.listHosts',
  method: 'GET',
  path: '/floating-hosts',
  summary: { zh: '查找党群服务中心和流动党员党组织', en: 'Find a host: service centres and organisations of floating members' },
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
  /** The version last read; 0 for a new location. */
  version: Version.default(0),
})

export const putHostPlace = operation({
  id: 'floating.putHostPlace',
  method: 'PUT',
  path: '/organisations/:organisationId/host-place',
  summary: { zh: '公布报到地点的地址、开放时间、语言和路线', en: "Publish a host location's address, hours, languages and directions" },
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
  summary: { zh: '查询活动是否向流动党员开放', en: 'Check whether a gathering is open to floating members' },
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
  summary: { zh: '设置活动是否向流动党员开放', en: 'Open a gathering to floating members' },
  access: { may: 'write:gathering', within: 'organisationId', expect: gatheringWriters },
  params: idParams('organisationId', 'gatheringId'),
  body: z.strictObject({ open: z.boolean() }),
  returns: z.object({ open: z.boolean() }),
  fails: ['NOT_FOUND'],
})
