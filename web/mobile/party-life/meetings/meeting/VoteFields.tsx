/** Fields for one vote: method and counts. The result is recalculated as the user types. */
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useVote, type Vote } from '../../../../shared/party-life/meetings/votes.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

interface VoteFieldsProps {
  gathering: Gathering
  vote: Vote
  error: string | undefined
  onChange: (part: Partial<Vote>) => void
  onRemove: () => void
}

export function VoteFields({ gathering, vote, error, onChange, onRemove }: VoteFieldsProps) {
  const t = useT()
  const { motionFields, ballotPapers, counts, countError, passed, resultLabel, calculation } = useVote(gathering, vote)
  const fieldProps = { value: vote, change: onChange }
  return (
    <fieldset className="vote inset">
      <legend>{t('shared.vote.title')}</legend>
      <Fields {...fieldProps} fields={motionFields} error={(name) => (name === 'title' && countError === undefined ? error : undefined)} />
      {ballotPapers && <Fields {...ballotPapers} change={(part) => onChange({ papers: { ...ballotPapers.value, ...part } })} />}
      <Fields {...fieldProps} fields={counts} />
      {countError === undefined ? (
        <p className="note sum" role="status">
          <b className={passed ? 'ok' : 'late'}>
            <i aria-hidden="true">{passed ? '✓ ' : '! '}</i>
            {resultLabel}
          </b>{' '}
          {calculation}
        </p>
      ) : (
        <p className="note bad" role={error === undefined ? 'status' : 'alert'}>
          {countError}
        </p>
      )}
      <button type="button" className="text quiet" onClick={onRemove}>
        {t('shared.vote.remove')}
      </button>
    </fieldset>
  )
}
