/** Fields for one vote: method and counts. The result is recalculated as the user types. */
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useVote, type Vote } from '../../../../shared/party-life/meetings/votes.ts'
import { Fields } from '../../../ui/form/Fields.tsx'

interface VoteFieldsProps {
  gathering: Gathering
  vote: Vote
  wrong: string | undefined
  onChange: (part: Partial<Vote>) => void
  onRemove: () => void
}

export function VoteFields({ gathering, vote, wrong, onChange, onRemove }: VoteFieldsProps) {
  const t = useT()
  const { about, papers, counts, amiss, passed, word, sum } = useVote(gathering, vote)
  const fieldProps = { value: vote, change: onChange }
  return (
    <fieldset className="vote inset">
      <legend>{t('shared.vote.title')}</legend>
      <Fields {...fieldProps} asks={about} wrong={(name) => (name === 'title' && amiss === undefined ? wrong : undefined)} />
      {papers && <Fields {...papers} change={(part) => onChange({ papers: { ...papers.value, ...part } })} />}
      <Fields {...fieldProps} asks={counts} />
      {amiss === undefined ? (
        <p className="note sum" role="status">
          <b className={passed ? 'ok' : 'late'}>
            <i aria-hidden="true">{passed ? '✓ ' : '! '}</i>
            {word}
          </b>{' '}
          {sum}
        </p>
      ) : (
        <p className="note bad" role={wrong === undefined ? 'status' : 'alert'}>
          {amiss}
        </p>
      )}
      <button type="button" className="text quiet" onClick={onRemove}>
        {t('shared.vote.remove')}
      </button>
    </fieldset>
  )
}
