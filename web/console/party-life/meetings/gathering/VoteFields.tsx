import { Button } from 'antd'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useVote, type Vote } from '../../../../shared/party-life/meetings/votes.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { RuleExplanation } from '../../../ui/list/RuleExplanation.tsx'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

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
  const { motionFields, ballotPapers, counts, countError, passed, ruleId, resultLabel, calculation } = useVote(gathering, vote)
  return (
    <fieldset className="resolution">
      <legend>{t('shared.vote.title')}</legend>
      <Fields fields={motionFields} value={vote} change={onChange} error={error} />
      {ballotPapers && (
        <Fields
          {...ballotPapers}
          change={(part) => onChange({ papers: { ...ballotPapers.value, ...part } })}
          error={() => error('papers')}
        />
      )}
      <Fields fields={counts} value={vote} change={onChange} error={error} />
      <div className="field resolution-end">
        <Button onClick={onRemove}>{t('console.remove')}</Button>
      </div>
      <div className="vote-result" data-wide="" role="status">
        {countError === undefined ? (
          <>
            <StatusBadge tone={passed ? 'ok' : 'late'}>{resultLabel}</StatusBadge>
            <span>{calculation}</span>
            <RuleExplanation ruleId={ruleId} />
          </>
        ) : (
          <span className="wrong">{countError}</span>
        )}
      </div>
    </fieldset>
  )
}
