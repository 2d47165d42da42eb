/** Notifies the member, the home branch and the host of completed steps. Requests for the next step are sent by `pendingSteps.ts`. */
import { cut } from '#contract/characters'
import { namesOf } from '#modules/directory/organisations'
import { findAccountsBySubject, type Context, listPostHolders, notify, type LocalizedText } from '#platform'
import { citationOf, type FloatAction } from '#rules'
import type { StoredRegistration } from './rows.ts'
import { pendingStepHref } from './pendingSteps.ts'

type Recipient = 'MEMBER' | 'HOME' | 'HOST'
interface MessageParams {
  name: string
  /** Names of the home branch and of the host that the member joins or leaves with this step. */
  home: string
  host: string
  /** The note entered with the step. */
  note: string
}
interface Message {
  title: LocalizedText
  body: LocalizedText
  /** Overrides the default explanation of why the recipient is notified. */
  because?: LocalizedText
}
const buildMessage = (title: [string, string], body: [string, string]): Message => ({
  title: { zh: title[0], en: title[1] },
  body: { zh: body[0], en: body[1] },
})

/** Builds the member's message for a committee decision on the pass, including the reason. */
const passDecisionMessages = (zh: string, en: string) => ({
  MEMBER: ({ note }: MessageParams) =>
    buildMessage(
      [`您的活动证${zh}`, `Your pass ${en}`],
      [`原因：${note}。有不同看法请联系支部或党委。`, `Reason: ${note}. Ask your branch or the committee if you disagree.`],
    ),
})

const stepMessages: Partial<Record<FloatAction, Partial<Record<Recipient, (about: MessageParams) => Message>>>> = {
  ISSUE: {
    MEMBER: () =>
      buildMessage(
        ['您的流动党员活动证发下来了', 'Your activity pass has been issued'],
        ['打开“我的活动证”装进本机，到流入地出示就能报到。', 'Open “My pass” to put it on this phone, and show it to report in.'],
      ),
  },
  SUSPEND: passDecisionMessages('已暂停', 'is suspended'),
  RESUME: passDecisionMessages('已恢复', 'is good again'),
  REVOKE: passDecisionMessages('已收回', 'was taken back'),
  REPORT_IN: {
    MEMBER: ({ host }) =>
      buildMessage(
        [`已在${host}报到`, `Reported in at ${host}`],
        ['接下来会编入一个支部或党小组，编好了会告诉您。', 'You will be told when you are assigned to a branch.'],
      ),
    HOME: ({ name, host }) =>
      buildMessage(
        [`${name}已在${host}报到`, `${name} has reported in at ${host}`],
        ['人已经到了，接下来由那里编入支部。', 'The host assigns them to a branch.'],
      ),
  },
  CERTIFY: {
    MEMBER: ({ home, note }) =>
      buildMessage(
        ['党员证明信开好了', 'Your letter of membership is ready'],
        [
          `${home}${note}。打开就能下载；到了外地，凭信参加那里的组织生活。`,
          `${home}, ${note}. Open this to download it; with it you take part where you are.`,
        ],
      ),
  },
  ASSIGN: {
    MEMBER: ({ host }) =>
      buildMessage(
        [`您已编入${host}`, `You are assigned to ${host}`],
        [
          '那里的活动会出现在您的手机上，参加了家乡支部也看得到，不用再填。',
          'Its gatherings appear on your phone; your home branch sees what you take part in.',
        ],
      ),
  },
  MOVE: {
    HOME: ({ name }) =>
      buildMessage(
        [`${name}换了地方`, `${name} has moved`],
        ['问问他安顿得怎样，提醒到新地方报到。', 'Ask how they are, and remind them to report in.'],
      ),
    HOST: ({ name, host }) =>
      buildMessage(
        [`${name}离开了${host}`, `${name} has left ${host}`],
        ['他去了别处，不再在这里的名单上。', 'They have moved on and are on no list here.'],
      ),
  },
  REPORT_BACK: {
    HOME: ({ name, note }) => buildMessage([`${name}向支部汇报了`, `${name} has reported back`], [cut(note, 80), cut(note, 80)]),
  },
  RETURN: {
    MEMBER: ({ home }) =>
      buildMessage(
        ['欢迎回来：活动证已经查验', 'Welcome back: your pass has been inspected'],
        [`从现在起在${home}参加组织生活。`, `From now on you take part at ${home}.`],
      ),
    HOST: ({ name }) =>
      buildMessage(
        [`${name}已经返回家乡支部`, `${name} has returned home`],
        ['他不再在这里的名单上。', 'They are on no list here any more.'],
      ),
  },
  LOSE: {
    HOST: ({ name }) =>
      buildMessage(
        [`家乡支部联系不上${name}`, `The home branch cannot reach ${name}`],
        ['见到他，请让他给家乡支部打个电话。', 'If you see them, ask them to ring home.'],
      ),
  },
  FIND: {
    HOME: ({ name }) => buildMessage([`${name}有消息了`, `${name} has been found`], ['请给他打个电话。', 'Give them a ring.']),
  },
}

const defaultReasons: Record<Recipient, LocalizedText> = {
  MEMBER: { zh: `您登记了外出。依据：${citationOf('FLOW-REG')}`, en: `You are registered out. ${citationOf('FLOW-REG')}` },
  HOME: {
    zh: `您是他的支部联系人或支部书记。依据：${citationOf('FLOW-NAMED-CONTACT')}`,
    en: 'You are their contact person, or the secretary of their branch.',
  },
  HOST: { zh: `他在您这里参加组织生活。依据：${citationOf('FLOW-LIFE')}`, en: 'They took part in the life of your organisation.' },
}

/** The page that the member's notification links to. Other steps link to the registration. */
const memberLinks: Partial<Record<FloatAction, string>> = {
  ISSUE: '/pass',
  SUSPEND: '/pass',
  RESUME: '/pass',
  REVOKE: '/pass',
  ASSIGN: '/floating/month',
}

/**
 * Notifies the parties affected by a step.
 * @param stored the registration before the step
 * @param hostId the host that the member joins or leaves
 */
export async function notifyRegistrationStep(
  ctx: Context,
  stored: StoredRegistration,
  { stepId, action, note, hostId }: { stepId: string; action: FloatAction; note: string; hostId: string | null },
): Promise<void> {
  const templates = stepMessages[action]
  if (templates === undefined) return
  const names = await namesOf(ctx, hostId === null ? [stored.homeId] : [stored.homeId, hostId])
  const about = { name: stored.name, note, home: names.get(stored.homeId) ?? '', host: names.get(hostId ?? '') ?? '' }
  const messages = Object.fromEntries(Object.entries(templates).map(([recipient, template]) => [recipient, template(about)]))
  await notifyParties(ctx, { ...stored, hostId }, messages, { kind: 'floating.stepped', once: stepId, href: memberLinks[action] })
}

/**
 * Sends each party its own message. Skips the caller, unless the caller is the member.
 * @param hostId the host to notify
 * @param once deduplication key within the notification kind
 * @param href link for the member
 * @param nearest at home, notify only the contact person if there is one
 */
export async function notifyParties(
  ctx: Context,
  { id, memberId, contactId, homeId, hostId }: Pick<StoredRegistration, 'id' | 'memberId' | 'contactId' | 'homeId' | 'hostId'>,
  messages: Partial<Record<Recipient, Message>>,
  { kind, once, href = '/floating', nearest = false }: { kind: string; once: string; href?: string | undefined; nearest?: boolean },
): Promise<void> {
  const accounts = await findAccountsBySubject(ctx, contactId === null ? [memberId] : [memberId, contactId])
  const memberAccountId = accounts.get(memberId)
  const contact = accounts.get(contactId ?? '')
  const skipSecretaries = messages.HOME === undefined || (nearest && contact !== undefined)
  const [secretaries, host] = await Promise.all([
    skipSecretaries ? [] : listPostHolders(ctx, homeId, ['BRANCH_SECRETARY']),
    messages.HOST === undefined || hostId === null ? [] : listPostHolders(ctx, hostId, ['BRANCH_SECRETARY', 'COMMITTEE_ADMIN']),
  ])
  const others = (accountIds: readonly (string | undefined)[]) =>
    new Set(accountIds.filter((each) => each !== memberAccountId && each !== ctx.caller.account?.id))
  const recipients = { MEMBER: [memberAccountId], HOME: others([contact, ...secretaries]), HOST: others(host) }
  const hrefs = { MEMBER: href, HOME: pendingStepHref('OUT', id), HOST: pendingStepHref('IN', id) }
  await notify(
    ctx,
    (Object.keys(messages) as Recipient[]).flatMap((recipient) =>
      [...recipients[recipient]].flatMap((accountId) => {
        const message = messages[recipient]
        if (accountId === undefined || message === undefined) return []
        return [{ accountId, kind, because: defaultReasons[recipient], ...message, href: hrefs[recipient], once: `${kind}:${once}` }]
      }),
    ),
  )
}
