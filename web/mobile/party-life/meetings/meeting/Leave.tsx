/** Leave request form: a reason and an optional note. */
import type { FormEvent } from 'react'
import { useLocation } from 'wouter'
import { askLeave } from '#contract/party-life/attendance'
import { leaveReasons } from '#contract/party-life/meetings'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useFormValues } from '../../../../shared/questions.ts'
import { useAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Fields } from '../../../ui/form/Fields.tsx'
import { Page } from '../../../ui/Page.tsx'
import { ErrorMessage } from '../../../ui/ErrorMessage.tsx'
import { useRejectedCommand } from '../../../portal/sync/useRejectedCommand.ts'
import { type GatheringPath, gatheringHref } from './gathering.ts'
import { WithGathering } from './WithGathering.tsx'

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
  const answers = useFormValues({ reason: rejected?.body.reason ?? 'WORK_DUTY', note: rejected?.body.note ?? '' })
  const back = gatheringHref(gathering)
  const memberId = me.member?.memberId

  function submit(event: FormEvent) {
    event.preventDefault()
    if (memberId === undefined) return
    leaveRequest.run({ params: { organisationId, gatheringId, memberId }, body: answers.value }).then(
      () => navigate(back, { replace: true }),
      () => {},
    )
  }

  return (
    <Page title={t('mobile.leave.title')} back={back}>
      <form onSubmit={submit} noValidate>
        <p className="lead">{gathering.title}</p>
        <section className="card">
          <Fields
            {...answers}
            fields={{
              reason: { type: 'one of', label: t('mobile.leave.reason'), options: leaveReasons, spread: true },
              note: { type: 'text', label: t('mobile.leave.note'), hint: t('mobile.leave.noteHint'), longest: 200, lines: 3 },
            }}
            error={(name) => problem?.of(`body.${name}`)}
          />
        </section>
        <ErrorMessage problem={problem} except={['body.note']} />
        <button type="submit" className="button wide" disabled={leaveRequest.busy}>
          {t('mobile.leave.send')}
        </button>
      </form>
    </Page>
  )
}
