/** Accounts, posts and sessions: the caller's identity and the one post in which a request acts. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { roleNames } from '../roles.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Done, Id, idParams, line, Moment, Sentence, text } from '../schemas.ts'

export const Phone = z.string().regex(/^1\d{10}$/, '请输入 11 位手机号 / enter an 11-digit mobile number')

export const Post = z.object({
  id: Id,
  role: z.enum(roleNames),
  roleName: Sentence,
  organisationId: Id,
  organisationName: z.string(),
  organisationKind: z.string(),
  /** Present for a post at the top organisation, whose administrators configure the installation. */
  atTop: z.literal(true).optional(),
  /** Six-digit code of the county, prefecture or province it works in. */
  county: z.string(),
  from: Day,
  until: Day.nullable(),
})

export const zones = vocabulary({ extranet: { zh: '外网', en: 'Extranet' }, intranet: { zh: '内网', en: 'Intranet' } })

/** Present while the installation has no SMS provider: people then sign in by password or activation code. */
const withoutSms = z.literal(true).optional()

export const Me = z.object({
  accountId: Id,
  name: z.string(),
  /** The member this account belongs to, when the person is one. */
  member: z.object({ memberId: Id, county: z.string(), organisationId: Id, organisationName: z.string() }).nullable(),
  posts: z.array(Post),
  sessionId: Id,
  /** A password is set; without one the person signs in by code only. */
  hasPassword: z.boolean(),
  demo: z.boolean(),
  zone: z.enum(zones),
  withoutSms,
})

export const NewPassword = z.string().min(10, '密码至少 10 位 / at least 10 characters').max(200)

export const DeviceName = text(120).default('')

/** `demoCode` is present only while the demo gateway is in use. The answer is the same for every number. */
const CodeSent = z.object({ sent: z.literal(true), validSeconds: z.int(), demoCode: z.string().optional() })

/** What proves who somebody is: either of them. */
const secret = {
  code: z
    .string()
    .regex(/^(\d{6}|\d{10})$/, '验证码是 6 位或 10 位数字 / the code has six or ten digits')
    .optional(),
  password: z.string().min(1).max(200).optional(),
}
const Secret = z.strictObject(secret).refine((given) => (given.code === undefined) !== (given.password === undefined), {
  path: ['code'],
  message: '请填写验证码或密码其中一项。 / give either the code or the password',
})

export const requestCode = operation({
  id: 'identity.requestCode',
  method: 'POST',
  path: '/sign-in/code',
  summary: { zh: '索取短信验证码', en: 'Ask for a one-time code by text message' },
  access: { public: true },
  body: z.strictObject({ phone: Phone }),
  returns: CodeSent,
  fails: ['NOT_IN_THIS_ZONE', 'SMS_NOT_CONFIGURED', 'TOO_MANY_ATTEMPTS'],
})

export const signIn = operation({
  id: 'identity.signIn',
  method: 'POST',
  path: '/sign-in',
  summary: { zh: '用验证码或密码登录', en: 'Sign in by code or password' },
  access: { public: true },
  body: z.strictObject({
    phone: Phone,
    ...secret,
    /** The last four characters of the identity number, when WHICH_MEMBER asks for them. */
    idEnd: z
      .string()
      .regex(/^\d{3}[\dXx]$/, '请填身份证号的后四位 / the last four characters of the identity number')
      .optional(),
    /** What somebody is called who comes for the first time and is in nobody's file, when NEW_HERE asks for it. */
    name: line(60).optional(),
    /** Made once by the device and kept; the session works on this device only. */
    deviceId: Id,
    deviceName: DeviceName,
  }),
  returns: Me,
  fails: ['SIGN_IN_REFUSED', 'WHICH_MEMBER', 'NEW_HERE', 'TOO_MANY_ATTEMPTS', 'BUSY'],
})

export const me = operation({
  id: 'identity.me',
  method: 'GET',
  path: '/me',
  summary: { zh: '我是谁、有哪些岗位', en: 'Who I am and which posts I hold' },
  access: { self: true },
  returns: Me,
})

export const signOut = operation({
  id: 'identity.signOut',
  method: 'POST',
  path: '/sign-out',
  summary: { zh: '退出登录', en: 'Sign out of this device' },
  access: { self: true },
  /** `shared`: a terminal for everybody, which also loses its mark of who has signed in on it. */
  query: z.strictObject({ terminal: z.literal('shared').optional() }),
  returns: Done,
})

export const Session = z.object({
  id: Id,
  deviceName: z.string(),
  createdAt: Moment,
  usedOn: Day,
  current: z.boolean(),
})

export const listSessions = operation({
  id: 'identity.listSessions',
  method: 'GET',
  path: '/me/sessions',
  summary: { zh: '我登录的设备', en: 'Devices I am signed in on' },
  access: { self: true },
  returns: z.object({ items: z.array(Session) }),
})

export const revokeSession = operation({
  id: 'identity.revokeSession',
  method: 'DELETE',
  path: '/me/sessions/:sessionId',
  summary: { zh: '让一台设备退出', en: 'Sign a device out' },
  access: { self: true },
  params: idParams('sessionId'),
  returns: Done,
  fails: ['NOT_FOUND'],
})

export const requestProof = operation({
  id: 'identity.requestProof',
  method: 'POST',
  path: '/me/proof/code',
  summary: { zh: '向本人手机发验证码，再次确认身份', en: 'Send a code to my own number, to prove once more that it is me' },
  access: { self: true },
  returns: CodeSent,
  fails: ['NOT_IN_THIS_ZONE', 'SMS_NOT_CONFIGURED', 'TOO_MANY_ATTEMPTS'],
})

export const prove = operation({
  id: 'identity.prove',
  method: 'POST',
  path: '/me/proof',
  summary: { zh: '再次确认是本人，十分钟内办理重要事项', en: 'Prove once more that it is me; sensitive acts are open for ten minutes' },
  access: { self: true },
  body: Secret,
  returns: Done,
  fails: ['SIGN_IN_REFUSED', 'TOO_MANY_ATTEMPTS', 'BUSY'],
})

export const setPassword = operation({
  id: 'identity.setPassword',
  method: 'PUT',
  path: '/me/password',
  summary: { zh: '设置或更换登录密码，其他设备随即退出', en: 'Set or replace the password; other devices are signed out' },
  access: { self: true, fresh: true },
  body: z.strictObject({ password: NewPassword }),
  returns: Done,
  fails: ['PROOF_NEEDED', 'BUSY'],
})

export const removePassword = operation({
  id: 'identity.removePassword',
  method: 'DELETE',
  path: '/me/password',
  summary: {
    zh: '取消登录密码，只用验证码登录，其他设备随即退出',
    en: 'Remove the password and sign in by code only; other devices are signed out',
  },
  access: { self: true, fresh: true },
  returns: Done,
  fails: ['NOT_IN_THIS_ZONE', 'SMS_NOT_CONFIGURED', 'PROOF_NEEDED'],
})

export const requestNewPhone = operation({
  id: 'identity.requestNewPhone',
  method: 'POST',
  path: '/me/phone/code',
  summary: { zh: '向新手机号发验证码', en: 'Send a code to my new number' },
  access: { self: true },
  body: z.strictObject({ phone: Phone }),
  returns: CodeSent,
  fails: ['NOT_IN_THIS_ZONE', 'SMS_NOT_CONFIGURED', 'TOO_MANY_ATTEMPTS'],
})

/** Whoever has lost the number before has it changed by their branch (`members.putMember`), with the consent of the superior. */
export const changePhone = operation({
  id: 'identity.changePhone',
  method: 'PUT',
  path: '/me/phone',
  summary: { zh: '换登录的手机号', en: 'Sign in with another number from now on' },
  access: { self: true, fresh: true },
  body: z.strictObject({ phone: Phone, code: secret.code.unwrap() }),
  returns: Done,
  fails: ['PROOF_NEEDED', 'SIGN_IN_REFUSED', 'PHONE_TAKEN', 'TOO_MANY_ATTEMPTS'],
})

export const DemoPerson = z.object({
  phone: z.string(),
  name: z.string(),
  post: z.string(),
  /** The story this person is in, by its title; its people come in the order in which they act. */
  tale: z.string(),
  story: z.string(),
  face: z.enum(['mobile', 'console', 'screen']),
})

export const listDemoPeople = operation({
  id: 'identity.listDemoPeople',
  method: 'GET',
  path: '/demo-people',
  summary: { zh: '演示人物（仅演示环境）', en: 'People of the demo (demo only)' },
  access: { public: true },
  returns: z.object({ zone: z.enum(zones), withoutSms, items: z.array(DemoPerson) }),
})

export const AuditEntry = z.object({
  id: Id,
  at: Moment,
  operation: z.string(),
  operationName: Sentence,
  actorName: z.string(),
  post: z.string(),
  purpose: z.string().nullable(),
  /** How often that day; `at` is the last time. */
  times: z.int(),
})

export const listWhoLooked = operation({
  id: 'identity.listWhoLooked',
  method: 'GET',
  path: '/me/looked-at',
  summary: { zh: '谁看过我的资料', en: 'Who looked at my data' },
  access: { self: true },
  returns: z.object({ items: z.array(AuditEntry) }),
})

export const apiTag = { name: 'identity', description: '登录、岗位、设备 / Sign-in, posts and devices' }
