/** Leave request form: a reason and an optional note. */
import { useLocation } from 'wouter'
import { askLeave } from '#contract/party-life/attendance'
import { leaveReasons } from '#contract/party-life/meetings'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Page } from '../../../ui/Page.tsx'
import { useRejectedCommand } from '../../../portal/sync/useRejectedCommand.ts'
import { type GatheringPath, gatheringHref } from './gathering.ts'
import { WithGathering } from './WithGathering.tsx'
import { Form } from '../../../ui/form/Form.tsx'
import { useDraft } from '../../../../shared/form/draft.ts'

export function Leave(path: GatheringPath) {
  const t = useT()
  return (
    <WithGathering {...path} title={t('mobile.leave.title')}>
      {(gathering) => <LeaveForm gathering={gathering} />}
    </WithGathering>
  )
}

function LeaveForm({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const { me } = useSession()
  const [, navigate] = useLocation()
  const { organisationId, id: gatheringId } = gathering
  const rejected = useRejectedCommand(askLeave, { gatheringId })
  const leaveRequest = useAction(askLeave)
  const problem = leaveRequest.problem ?? rejected?.problem ?? null
  const answers = useDraft(`leave.${gatheringId}`, { reason: rejected?.body.reason ?? 'WORK_DUTY', note: rejected?.body.note ?? '' })
  const back = gatheringHref(gathering)
  const memberId = me.member?.memberId

  async function send(): Promise<void> {
    if (memberId === undefined) return
    await leaveRequest.run({ params: { organisationId, gatheringId, memberId }, body: answers.value })
    answers.clear()
    navigate(back, { replace: true })
  }

  return (
    <Page title={t('mobile.leave.title')} back={back}>
      <p className="lead">{gathering.title}</p>
      <Form
        className="card"
        fields={{
          reason: { type: 'one of', label: t('mobile.leave.reason'), options: leaveReasons, spread: true },
          note: { type: 'text', label: t('mobile.leave.note'), hint: t('mobile.leave.noteHint'), longest: 200, lines: 3 },
        }}
        answers={answers}
        action={{ busy: leaveRequest.busy, problem }}
        submitLabel={t('mobile.leave.send')}
        onSend={send}
      />
    </Page>
  )
}
