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
      [`原因：${note}。如有异议，请联系支部或党委。`, `Reason: ${note}. Ask your branch or the committee if you disagree.`],
    ),
})

const stepMessages: Partial<Record<FloatAction, Partial<Record<Recipient, (about: MessageParams) => Message>>>> = {
  ISSUE: {
    MEMBER: () =>
      buildMessage(
        ['您的流动党员电子活动证已发放', 'Your activity pass has been issued'],
        ['请在“电子活动证”中领取，凭证到流入地报到。', 'Activate it in “My pass” and show it to report in.'],
      ),
  },
  SUSPEND: passDecisionMessages('已暂停', 'is suspended'),
  RESUME: passDecisionMessages('已恢复', 'has been reinstated'),
  REVOKE: passDecisionMessages('已收回', 'has been revoked'),
  REPORT_IN: {
    MEMBER: ({ host }) =>
      buildMessage(
        [`已在${host}报到`, `Reported in at ${host}`],
        ['编入支部或党小组后将另行通知。', 'You will be notified once assigned to a branch.'],
      ),
    HOME: ({ name, host }) =>
      buildMessage(
        [`${name}已在${host}报到`, `${name} has reported in at ${host}`],
        ['待流入地党组织编入支部。', 'Awaiting branch assignment by the host organisation.'],
      ),
  },
  REPORT_OUTSIDE: {
    HOME: ({ name, note }) =>
      buildMessage(
        [`${name}已在${note}报到`, `${name} has reported in at ${note}`],
        [
          '该党组织不在本平台，请向其核实，并凭其反馈登记外地活动。',
          'This host is not on the platform. Check with it, and record the attendance that it reports.',
        ],
      ),
  },
  CERTIFY: {
    MEMBER: ({ home, note }) =>
      buildMessage(
        ['党员证明信已开具', 'Your letter of membership is ready'],
        [`${home}${note}。请下载证明信，凭信参加当地组织生活。`, `${home}, ${note}. Download the letter to attend local meetings.`],
      ),
  },
  ASSIGN: {
    MEMBER: ({ host }) =>
      buildMessage(
        [`您已编入${host}`, `You are assigned to ${host}`],
        [
          '您可查看并参加该支部活动，记录将同步至流出地支部。',
          'You can now attend its meetings. Attendance is shared with your home branch.',
        ],
      ),
  },
  MOVE: {
    HOME: ({ name }) =>
      buildMessage(
        [`${name}已变更外出地点`, `${name} has moved`],
        ['请了解近况，并提醒其到新流入地报到。', 'Ask how they are, and remind them to report in.'],
      ),
    HOST: ({ name, host }) =>
      buildMessage(
        [`${name}已离开${host}`, `${name} has left ${host}`],
        ['该党员已变更地点，已移出流入党员名册。', 'The member has moved and was removed from your roster.'],
      ),
  },
  REPORT_BACK: {
    HOME: ({ name, note }) => buildMessage([`${name}已提交汇报`, `${name} has submitted a report`], [cut(note, 80), cut(note, 80)]),
  },
  RETURN: {
    MEMBER: ({ home }) =>
      buildMessage(
        ['返回查验已完成', 'Your return is confirmed'],
        [`即日起请在${home}参加组织生活。`, `Attend meetings at ${home} from now on.`],
      ),
    HOST: ({ name }) =>
      buildMessage(
        [`${name}已返回流出地支部`, `${name} has returned home`],
        ['该党员已移出流入党员名册。', 'The member was removed from your roster.'],
      ),
  },
  LOSE: {
    HOST: ({ name }) =>
      buildMessage(
        [`流出地支部无法联系${name}`, `The home branch cannot reach ${name}`],
        ['请协助提醒其联系流出地支部。', 'Please ask the member to contact the home branch.'],
      ),
  },
  FIND: {
    HOME: ({ name }) =>
      buildMessage([`${name}已恢复联系`, `Contact restored with ${name}`], ['请及时电话联系。', 'Please call the member.']),
  },
}

const defaultReasons: Record<Recipient, LocalizedText> = {
  MEMBER: { zh: `您已登记外出。依据：${citationOf('FLOW-REG')}`, en: `You are registered as away. ${citationOf('FLOW-REG')}` },
  HOME: {
    zh: `您是该党员的支部联系人或支部书记。依据：${citationOf('FLOW-NAMED-CONTACT')}`,
    en: 'You are their contact person, or the secretary of their branch.',
  },
  HOST: { zh: `该党员在本组织参加组织生活。依据：${citationOf('FLOW-LIFE')}`, en: 'You are this member’s host organisation.' },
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
