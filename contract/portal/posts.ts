/** Posts (岗位): granted by the security administrator, and ended by a person responsible for the organisation. */
import { z } from 'zod'
import { Phone, Post } from './identity.ts'
import { operation } from '../operation.ts'
import { isOffice, type Role, roleNames } from '../roles.ts'
import { Day, Done, Id, idParams, line, optionalVersion, page, PageQuery, Version } from '../schemas.ts'

export const grantPost = operation({
  id: 'identity.grantPost',
  method: 'PUT',
  path: '/organisations/:organisationId/posts/:postId',
  summary: { zh: '授予岗位', en: 'Grant a post' },
  access: { may: 'grant:post', within: 'organisationId', fresh: true, expect: { SECURITY_ADMIN: ['own', 'child'] } },
  params: idParams('organisationId', 'postId'),
  /** Identify the person by phone and name, or by a post that they already hold (`holderOf`), which avoids retyping. */
  body: z
    .strictObject({
      phone: Phone.optional(),
      name: line(40).optional(),
      holderOf: Id.optional(),
      /** Refuses a number that belongs to another name. By default the post goes to the number's account. */
      checkName: z.boolean().optional(),
      role: z.enum(roleNames),
      from: Day,
      until: Day.nullable(),
      ...optionalVersion,
    })
    .refine(({ phone, name, holderOf }) => (holderOf === undefined ? phone !== undefined && name !== undefined : phone === undefined), {
      path: ['phone'],
      message: '请输入姓名和手机号，或从名单中选择 / enter a name and mobile number, or select a person',
    }),
  returns: Post,
  fails: ['NOT_FOUND', 'SAME_PERSON', 'POSTS_SEPARATE', 'ID_TAKEN', 'SUCCESSOR_NEEDED', 'AGREEMENT_NEEDED', 'STALE_VERSION'],
})

export const HeldPost = Post.extend({
  personName: z.string(),
  phoneMasked: z.string(),
  /** True if the caller may end the post; otherwise they must ask the superior. */
  mayEnd: z.boolean(),
  /** True for the three separate administrators (三员), whose posts end only with a second person's approval. */
  takesTwo: z.boolean(),
  /** The version of `from` and `until`, which `grantPost` replaces when it is called with this post's id. */
  version: Version,
})

export const putOffice = operation({
  id: 'identity.putOffice',
  method: 'PUT',
  path: '/organisations/:organisationId/offices/:memberId',
  summary: {
    zh: '为在册书记申请支部书记岗位（安全管理员授予后生效）',
    en: 'Ask the security administrator to grant the registered secretary the post',
  },
  access: {
    may: 'change:organisation',
    within: 'organisationId',
    fresh: true,
    expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] },
  },
  params: idParams('organisationId', 'memberId'),
  returns: Post,
  fails: ['NOT_FOUND', 'KIND_NOT_APPLICABLE', 'PHONE_NEEDED', 'POSTS_SEPARATE', 'AGREEMENT_NEEDED'],
})

const managePostsAccess = {
  may: 'end:post',
  within: 'organisationId',
  expect: {
    SECURITY_ADMIN: ['own', 'child'],
    ORG_DEPARTMENT: ['own', 'child'],
    COMMITTEE_ADMIN: ['own', 'child'],
    BRANCH_SECRETARY: ['own', 'child'],
  },
} as const

export const listPosts = operation({
  id: 'identity.listPosts',
  method: 'GET',
  path: '/organisations/:organisationId/posts',
  summary: { zh: '查询党组织的现任岗位', en: "List an organisation's current posts" },
  access: managePostsAccess,
  params: idParams('organisationId'),
  query: PageQuery,
  returns: page(HeldPost).extend({
    organisationName: z.string(),
    grantableRoles: z.array(z.enum(roleNames)),
    /**
     * The branch's registered secretary, if they have no post yet. `asked` is true if the post has been requested from a security
     * administrator.
     */
    secretary: z.object({ memberId: Id, name: z.string(), asked: z.boolean() }).nullable(),
  }),
})

export const endPost = operation({
  id: 'identity.endPost',
  method: 'DELETE',
  path: '/organisations/:organisationId/posts/:postId',
  summary: { zh: '结束岗位，立即生效', en: 'End a post immediately' },
  access: { ...managePostsAccess, fresh: true, afterEnd: true },
  params: idParams('organisationId', 'postId'),
  returns: Done,
  fails: ['NOT_FOUND', 'ASK_SUPERIOR', 'SUCCESSOR_NEEDED'],
})

/** A member's post follows the membership, and an expert's follows the seat on a panel. */
export const canBeHandedOver = (role: Role): boolean => isOffice(role) && role !== 'EXPERT'

/** After a second person's approval, the successor has the post and its open tasks, and the predecessor's post has ended. */
export const handOverPost = operation({
  id: 'identity.handOverPost',
  method: 'PUT',
  path: '/organisations/:organisationId/posts/:postId/successor',
  summary: { zh: '岗位交接', en: 'Hand a post over to a successor' },
  access: { may: 'grant:post', within: 'organisationId', fresh: true, expect: { SECURITY_ADMIN: ['own', 'child'] } },
  params: idParams('organisationId', 'postId'),
  body: z.strictObject({ name: line(40), phone: Phone }),
  returns: Post,
  fails: ['NOT_FOUND', 'SAME_PERSON', 'POSTS_SEPARATE', 'ID_TAKEN', 'SUCCESSOR_NEEDED', 'AGREEMENT_NEEDED'],
})

export const findPostsOf = operation({
  id: 'identity.findPostsOf',
  method: 'POST',
  onlyReads: true,
  path: '/posts/of',
  summary: { zh: '按手机号查询人员的岗位', en: "Find a person's posts by phone number" },
  access: { may: 'grant:post', within: 'post', expect: { SECURITY_ADMIN: ['own', 'child'] } },
  body: z.strictObject({ phone: Phone }),
  returns: z.object({ items: z.array(HeldPost) }),
  fails: ['TOO_MANY_ATTEMPTS'],
})

export const Place = z.object({ id: Id, name: z.string(), trail: z.string() })

export const findPlaces = operation({
  id: 'identity.findPlaces',
  method: 'GET',
  path: '/posts/places',
  summary: { zh: '查找授予岗位的党组织', en: 'Find an organisation at which to grant a post' },
  access: { may: 'grant:post', within: 'post', expect: { SECURITY_ADMIN: ['own', 'child'] } },
  query: z.strictObject({ q: line(40) }),
  returns: z.object({ items: z.array(Place) }),
})
