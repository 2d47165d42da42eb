/** Verdict messages in Chinese and English for the person who checks a pass. The software checks the pass but never denies entry. */

export interface Sentence {
  zh: string
  en: string
}

const zone = 'Asia/Shanghai'
const dateFormats = {
  zh: new Intl.DateTimeFormat('zh-CN', { timeZone: zone, year: 'numeric', month: 'long', day: 'numeric' }),
  en: new Intl.DateTimeFormat('en-GB', { timeZone: zone, year: 'numeric', month: 'long', day: 'numeric' }),
}

/** Formats a time as its date in Asia/Shanghai. */
export const dayInWords = (time: Date): Sentence => ({ zh: dateFormats.zh.format(time), en: dateFormats.en.format(time) })

const [minute, hour, day] = [60, 3600, 86_400]

/**
 * Formats a duration, such as 45 秒, 12 分钟, 5 小时 or 3 天, in the largest unit that fits at least twice.
 * @param seconds ≥ 0
 */
export function ageInWords(seconds: number): Sentence {
  const rounded = Math.max(0, Math.round(seconds))
  if (rounded < 2 * minute) return inUnit(rounded, '秒', 'second')
  if (rounded < 2 * hour) return inUnit(Math.round(rounded / minute), '分钟', 'minute')
  if (rounded < 2 * day) return inUnit(Math.round(rounded / hour), '小时', 'hour')
  return inUnit(Math.round(rounded / day), '天', 'day')
}

const inUnit = (count: number, zh: string, en: string): Sentence => ({
  zh: `${count} ${zh}`,
  en: `${count} ${en}${count === 1 ? '' : 's'}`,
})

/** Joins sentences of both languages. */
export const join = (...parts: readonly Sentence[]): Sentence => ({
  zh: parts.map(({ zh }) => zh).join(''),
  en: parts.map(({ en }) => en).join(' '),
})

/** Appended to the advice of every rejection. */
const hostDecidesAdvice: Sentence = {
  zh: '核验结果仅供参考。认识本人或经其党支部核实的，可准予参加并登记。',
  en: 'This only checks a pass; it does not decide about a person. If you know them, or can ask their branch, you may let them in and make a note.',
}

const checkIdAdvice: Sentence = {
  zh: '请查看本人身份证件，姓名相符即可参加，无需抄录号码或拍照。',
  en: 'Look at an identity document: if the name fits the one on the pass, let them in. Do not copy its number or photograph it.',
}

const showAgainAdvice: Sentence = {
  zh: '请持证人在本人手机上打开活动证，当面重新出示。',
  en: 'Ask the holder to open the pass on their own phone and show it again, here.',
}

/** Values to insert into the messages. */
export interface Facts {
  issuer: string
  /** The relevant date: the pass's start or expiry, or the issuer's withdrawal. */
  on: Sentence
  /** How old the proof or the list is, or how far two clocks are apart. */
  age: Sentence
}

interface VerdictMessage {
  /** A short heading that is readable from a distance. */
  title: Sentence
  sentence: (facts: Facts) => Sentence
  next: Sentence
}

export const outcomes = [
  'VALID',
  'VALID_PAPER',
  'LIST_OLD',
  'COPY',
  'PROOF_OLD',
  'PROOF_WRONG',
  'CLOCK',
  'EXPIRED',
  'NOT_YET',
  'SUSPENDED',
  'REVOKED',
  'LIST_MISSING',
  'ISSUER_WITHDRAWN',
  'ISSUER_EXPIRED',
  'ISSUER_UNKNOWN',
  'ALTERED',
  'OTHER_CODE',
] as const

/**
 * - `VALID`: shown by the bound phone.
 * - `VALID_PAPER`: a valid paper copy.
 * - `LIST_OLD`: valid according to an outdated list.
 * - `COPY`: bound to a phone but shown without a proof.
 * - `PROOF_OLD`: probably a screenshot.
 * - `PROOF_WRONG`: shown by another phone.
 * - `CLOCK`: one of the two clocks is wrong.
 * - `EXPIRED`, `NOT_YET`: outside the pass's validity period.
 * - `SUSPENDED`, `REVOKED`: according to the status list.
 * - `LIST_MISSING`: the verifier has no status list for the pass.
 * - `ISSUER_WITHDRAWN`: signed after the key was withdrawn.
 * - `ISSUER_EXPIRED`: signed outside the key's validity period.
 * - `ISSUER_UNKNOWN`: no trusted root certifies the key.
 * - `ALTERED`: the signature does not match the content.
 * - `OTHER_CODE`: not a pass.
 */
export type Outcome = (typeof outcomes)[number]

/** The outcomes for which a pass is accepted. */
export const accepting: readonly Outcome[] = ['VALID', 'VALID_PAPER', 'LIST_OLD']

/** An outcome, or a more specific cause that has its own message. */
export type Variant = Outcome | 'LIST_OLD_PAPER' | 'ISSUERS_OLD' | 'ISSUERS_OLD_PAPER' | 'CLOCK_LIST'

const rejectionAdvice = (...parts: Sentence[]): Sentence => join(...parts, hostDecidesAdvice)

const listOld = ({ age }: Facts): Sentence => ({
  zh: `按 ${age.zh}前的吊销名单核验有效，此后的变动无法确认。`,
  en: `Valid by a revocation list of ${age.en} ago; whether it was taken back since then is not known here.`,
})
const issuersOld = ({ age }: Facts): Sentence => ({
  zh: `按 ${age.zh}前的签发机关名单核验有效，此后的变动无法确认。`,
  en: `Valid by a list of issuers of ${age.en} ago; whether one was withdrawn since then is not known here.`,
})
const admitAdvice: Sentence = { zh: '核验通过，请登记。', en: 'Let them in and register them as usual.' }
const refreshLaterAdvice: Sentence = {
  zh: '可准予参加。联网后打开本页，名单将自动更新。',
  en: 'You may let them in. The list renews itself when this page has a network.',
}
const clockMessage = (facts: Facts, zh: string, en: string): Sentence => ({
  zh: `时间相差 ${facts.age.zh}（${zh}），请校准。`,
  en: `Two clocks are ${facts.age.en} apart: ${en}. One of them is wrong.`,
})

const verdictMessages: Record<Variant, VerdictMessage> = {
  VALID: {
    title: { zh: '有效', en: 'Valid' },
    sentence: ({ issuer }) => ({
      zh: `${issuer}签发，由持证人绑定的手机出示。`,
      en: `Issued by ${issuer}, shown by the phone it was made for.`,
    }),
    next: admitAdvice,
  },
  VALID_PAPER: {
    title: { zh: '有效（纸质）', en: 'Valid, on paper' },
    sentence: ({ issuer }) => ({
      zh: `${issuer}签发的纸质活动证，未绑定手机，须核对身份。`,
      en: `A paper pass issued by ${issuer}, bound to no phone: whoever holds it can show it.`,
    }),
    next: checkIdAdvice,
  },
  LIST_OLD: { title: { zh: '有效（名单旧）', en: 'Valid by an old list' }, sentence: listOld, next: refreshLaterAdvice },
  LIST_OLD_PAPER: {
    title: { zh: '有效（名单旧）', en: 'Valid by an old list' },
    sentence: listOld,
    next: join(checkIdAdvice, refreshLaterAdvice),
  },
  ISSUERS_OLD: { title: { zh: '有效（名单旧）', en: 'Valid by an old list' }, sentence: issuersOld, next: refreshLaterAdvice },
  ISSUERS_OLD_PAPER: {
    title: { zh: '有效（名单旧）', en: 'Valid by an old list' },
    sentence: issuersOld,
    next: join(checkIdAdvice, refreshLaterAdvice),
  },
  COPY: {
    title: { zh: '请用手机出示', en: 'Show it on the phone' },
    sentence: () => ({
      zh: '签名有效，但出示的是复印件、照片或静态码，无法确认是否为本人。',
      en: 'The signature is good, but this pass belongs to a phone and this is only a photocopy, picture or static code: it does not show who holds it.',
    }),
    next: rejectionAdvice(showAgainAdvice),
  },
  PROOF_OLD: {
    title: { zh: '二维码已过期', en: 'Code expired' },
    sentence: ({ age }) => ({
      zh: `二维码生成于 ${age.zh}前，可能是截屏；动态码 30 秒内有效。`,
      en: `This code was made ${age.en} ago, most likely a screenshot; a code on the phone is good for 30 seconds.`,
    }),
    next: rejectionAdvice(showAgainAdvice),
  },
  PROOF_WRONG: {
    title: { zh: '手机不匹配', en: 'Wrong phone' },
    sentence: () => ({
      zh: '该手机与活动证绑定的手机不一致，或二维码已被修改。',
      en: 'It is not shown by the phone this pass was made for, or the code was changed on the way.',
    }),
    next: rejectionAdvice(showAgainAdvice, {
      zh: '已更换手机的，请登录后打开“电子活动证”重新领取。',
      en: 'After changing phones, sign in and collect the pass again.',
    }),
  },
  CLOCK: {
    title: { zh: '时钟不准', en: 'A clock is wrong' },
    sentence: (facts) => clockMessage(facts, '持证人手机与本设备', 'the holder’s phone and this device'),
    next: rejectionAdvice({
      zh: '请将两台设备的时间设为自动后重新出示；时间均正确的，该码为旧截屏。',
      en: 'Compare date and time on both, set the wrong one to automatic, and show it again. If both are right, this is an old screenshot.',
    }),
  },
  CLOCK_LIST: {
    title: { zh: '时钟不准', en: 'A clock is wrong' },
    sentence: (facts) => clockMessage(facts, '本设备时间早于名单签发时间', 'this device is earlier than the day its list was signed'),
    next: rejectionAdvice({
      zh: '请将本设备的时间设为自动后重新扫码。',
      en: 'Set date and time of this device to automatic and scan again.',
    }),
  },
  EXPIRED: {
    title: { zh: '已到期', en: 'Expired' },
    sentence: ({ on }) => ({ zh: `该证已于 ${on.zh}到期。`, en: `This pass ended on ${on.en}.` }),
    next: rejectionAdvice({
      zh: '请持证人联网打开活动证，自动换发后重新出示。',
      en: 'Ask the holder to open the pass with a network: it renews itself. Then show it again.',
    }),
  },
  NOT_YET: {
    title: { zh: '尚未生效', en: 'Not yet valid' },
    sentence: ({ on }) => ({ zh: `该证自 ${on.zh}起生效。`, en: `This pass begins on ${on.en}.` }),
    next: rejectionAdvice({
      zh: '请核对本设备日期；日期无误的，请持证人出示现行有效的活动证。',
      en: 'First check the date of this device; if it is right, ask for the pass that is good today.',
    }),
  },
  SUSPENDED: {
    title: { zh: '暂停使用', en: 'Suspended' },
    sentence: ({ issuer }) => ({
      zh: `${issuer}已暂停该证的使用。`,
      en: `${issuer} has suspended this pass; it is not taken back.`,
    }),
    next: rejectionAdvice({
      zh: '可能因手机遗失或信息待核实。请持证人联系签发机关或所在党支部。',
      en: 'Often a phone was lost or something is being checked. The holder can ask the issuer or their branch.',
    }),
  },
  REVOKED: {
    title: { zh: '已停用', en: 'No longer valid' },
    sentence: ({ issuer }) => ({ zh: `${issuer}已停用该证。`, en: `${issuer} has ended this pass.` }),
    next: rejectionAdvice({
      zh: '可能因更换手机、返乡或组织关系转出。请持证人出示新证，或联系签发机关。',
      en: 'Often the phone was changed, the holder has returned home, or the affiliation was transferred; it says nothing against the person. Ask for the new pass, or let them ask the issuer.',
    }),
  },
  LIST_MISSING: {
    title: { zh: '缺少名单', en: 'No list' },
    sentence: ({ issuer }) => ({
      zh: `签名有效，但缺少${issuer}的吊销名单，无法确认该证是否已收回。`,
      en: `The signature is good, but there is no revocation list of ${issuer} here: whether it was taken back is not known.`,
    }),
    next: rejectionAdvice({
      zh: '请联网更新名单后重新扫码。',
      en: 'Give this device a network once to fetch the list, then scan again.',
    }),
  },
  ISSUER_WITHDRAWN: {
    title: { zh: '签发密钥已停用', en: 'Issuer withdrawn' },
    sentence: ({ issuer, on }) => ({
      zh: `${issuer}的签发密钥自 ${on.zh}起停用，此后签发的活动证无效。`,
      en: `The key ${issuer} signed this with was withdrawn from ${on.en}; this pass is dated later and does not count.`,
    }),
    next: rejectionAdvice({
      zh: '请持证人联网打开活动证，换领新证。',
      en: 'Ask the holder to open the pass with a network for a newly signed one. It is no fault of theirs.',
    }),
  },
  ISSUER_EXPIRED: {
    title: { zh: '签发不在有效期', en: 'Issuer out of date' },
    sentence: ({ issuer, on }) => ({
      zh: `${issuer}的密钥在签发当日（${on.zh}）不在有效期内。`,
      en: `The key of ${issuer} was not valid on ${on.en}, when this pass was signed.`,
    }),
    next: rejectionAdvice({
      zh: '请持证人联网打开活动证，换领新证。',
      en: 'Ask the holder to open the pass with a network for a newly signed one. It is no fault of theirs.',
    }),
  },
  ISSUER_UNKNOWN: {
    title: { zh: '签发机关未知', en: 'Unknown issuer' },
    sentence: () => ({
      zh: '名单中没有该签发机关，无法核验。可能是新设或外省机关，或名单未更新。',
      en: 'The lists here do not know who issued it, so it cannot be checked: a new issuer, another province, or old lists.',
    }),
    next: rejectionAdvice({
      zh: '请联网更新名单后重新扫码。',
      en: 'Give this device a network once to renew its lists, then scan again.',
    }),
  },
  ALTERED: {
    title: { zh: '签名校验失败', en: 'Signature check failed' },
    sentence: () => ({
      zh: '二维码内容与签名不符，可能已被修改或读取不完整。',
      en: 'Content and signature do not fit: it was changed, or not read completely.',
    }),
    next: rejectionAdvice({
      zh: '请调亮屏幕后重新扫码；仍失败的，请持证人重新打开活动证。',
      en: 'Wipe the screen, make it brighter and scan again; if it stays so, ask the holder to open the pass anew.',
    }),
  },
  OTHER_CODE: {
    title: { zh: '不是活动证', en: 'Not a pass' },
    sentence: () => ({
      zh: '该二维码不是流动党员电子活动证。',
      en: 'This is no code of an activity pass: perhaps a web address, a payment code or another document.',
    }),
    next: rejectionAdvice({
      zh: '请持证人打开电子活动证后重新出示。',
      en: 'Ask the holder to open the activity pass in Yigongli and show that.',
    }),
  },
}

/** Builds the title, explanation and advice for a verdict. */
export function inWords(variant: Variant, facts: Facts): { title: Sentence; sentence: Sentence; next: Sentence } {
  const { title, sentence, next } = verdictMessages[variant]
  return { title, sentence: sentence(facts), next }
}
