import { Button } from 'antd'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useVote, type Vote } from '../../../../shared/party-life/meetings/votes.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { RuleExplanation } from '../../../ui/list/RuleExplanation.tsx'

interface VoteFieldsProps {
  /** Its roster includes unsaved attendance marks. */
  gathering: Gathering
  vote: Vote
  error: (name: string) => string | undefined
  onChange: (part: Partial<Vote>) => void
  onRemove: () => void
}

/** Edits one vote, and shows the result and its calculation as the user types. */
export function VoteFields({ gathering, vote, error, onChange, onRemove }: VoteFieldsProps) {
  const t = useT()
  const { about, papers, counts, amiss, passed, ruleId, word, sum } = useVote(gathering, vote)
  return (
    <fieldset className="resolution">
      <legend>{t('shared.vote.title')}</legend>
      <Fields fields={about} value={vote} change={onChange} error={error} />
      {papers && <Fields {...papers} change={(part) => onChange({ papers: { ...papers.value, ...part } })} error={() => error('papers')} />}
      <Fields fields={counts} value={vote} change={onChange} error={error} />
      <div className="field resolution-end">
        <Button onClick={onRemove}>{t('console.remove')}</Button>
      </div>
      <div className="judged" data-wide="" role="status">
        {amiss === undefined ? (
          <>
            <StatusBadge tone={passed ? 'ok' : 'late'}>{word}</StatusBadge>
            <span>{sum}</span>
            <RuleExplanation ruleId={ruleId} />
          </>
        ) : (
          <span className="wrong">{amiss}</span>
        )}
      </div>
    </fieldset>
  )
}
