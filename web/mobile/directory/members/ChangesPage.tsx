/** The branch's member changes (变动记录), where an officer voids a wrong one or corrects its day. */
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { listMemberChanges } from '#contract/directory/memberChanges'
import { memberChanges } from '#contract/directory/members'
import { formatDayWithYear } from '#rules'
import {
  type Change,
  type Correction,
  listActions,
  newCorrectionValues,
  useChangeNotes,
  useCorrectionForm,
} from '../../../shared/directory/members/corrections.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { useFormValues } from '../../../shared/questions.ts'
import { useSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { postHasPermission } from '../../party-life/meetings/meeting/gathering.ts'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { LoadMore } from '../../ui/LoadMore.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SearchBox, useSearchText } from '../../ui/SearchBox.tsx'

export function ChangesPage(): ReactElement {
  const t = useT()
  const { post } = useSession()
  return (
    <Page title={t('memberChanges.title')} back="/me">
      {postHasPermission(post, 'correct:member') ? (
        <Changes organisationId={post?.organisationId ?? ''} />
      ) : (
        <Empty text={t('memberChanges.notForPost')} />
      )}
    </Page>
  )
}

function Changes({ organisationId }: { organisationId: string }): ReactElement {
  const t = useT()
  const request = usePagedOperation(listMemberChanges, { params: { organisationId }, query: { q: useSearchText(), limit: 20 } })
  const [correction, setCorrection] = useState<Correction>()
  return (
    <>
      <SearchBox label={t('memberChanges.search')} />
      <p className="note">{t('memberChanges.hint')}</p>
      <QueryBoundary request={request}>
        {({ items }) => (
          <>
            {items.length === 0 && <Empty text={t('memberChanges.empty')} />}
            {items.map((change) => (
              <ChangeCard key={change.id} change={change} onCorrect={(action) => setCorrection({ change, action })} />
            ))}
            <LoadMore request={request} />
          </>
        )}
      </QueryBoundary>
      {correction && <CorrectionSheet organisationId={organisationId} correction={correction} onClose={() => setCorrection(undefined)} />}
    </>
  )
}

function ChangeCard({ change, onCorrect }: { change: Change; onCorrect: (action: Correction['action']) => void }): ReactElement {
  const t = useT()
  const notes = useChangeNotes()(change)
  const [title, day] = [`${change.name} ${t(memberChanges.words[change.kind])}`, t(formatDayWithYear(change.on))]
  const Heading = change.voided === null ? 'b' : 's'
  return (
    <section className="card said" aria-label={`${title} ${day}`}>
      <p>
        <Heading>{title}</Heading>
      </p>
      {[day, ...notes].map((line) => (
        <p key={line} className="quiet">
          {line}
        </p>
      ))}
      {change.voided === null && (
        <div className="card-acts">
          {change.awaitsApproval && <Link href="/agreements">{t('memberChanges.progress')}</Link>}
          {listActions(change).map((action) => (
            <button key={action} type="button" className="button outline small" aria-haspopup="dialog" onClick={() => onCorrect(action)}>
              {t(`memberChanges.${action}`)}
            </button>
          ))}
        </div>
      )}
    </section>
  )
}

interface CorrectionSheetProps {
  organisationId: string
  correction: Correction
  onClose: () => void
}

function CorrectionSheet({ organisationId, correction, onClose }: CorrectionSheetProps): ReactElement {
  const answers = useFormValues(() => newCorrectionValues(correction))
  const { effects, obstacle, send, doneText: _doneText, ...form } = useCorrectionForm(organisationId, correction, answers.value)
  const [summary, ...details] = effects
  return (
    <FormSheet {...form} answers={answers} onSend={send} onClose={onClose}>
      <div aria-live="polite">
        {obstacle !== undefined && <p className="note bad">{obstacle}</p>}
        {summary !== undefined && <p className="lead">{summary}</p>}
        <ul className="points">
          {details.map((effect) => (
            <li key={effect}>{effect}</li>
          ))}
        </ul>
      </div>
    </FormSheet>
  )
}
