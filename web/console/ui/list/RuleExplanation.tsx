/** The "why" link (为什么), which expands to show the rule and article behind a message. */
import { useId, useState } from 'react'
import { getRule } from '#contract/directory/provisions'
import { dynamicKey, useT } from '../../../shared/i18n.ts'
import { useCounty } from '../../../shared/localRules.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../QueryBoundary.tsx'

interface RuleExplanationProps {
  ruleId: string
  /** The rule version that was applied. Defaults to the current version. */
  version?: string
}

export function RuleExplanation({ ruleId, version }: RuleExplanationProps) {
  const t = useT()
  const id = useId()
  const [open, setOpen] = useState(false)
  return (
    <div className="why">
      <button type="button" className="link" aria-expanded={open} aria-controls={id} onClick={() => setOpen(!open)}>
        {t('console.why')}
      </button>
      <div id={id} hidden={!open}>
        {open && <RuleCitation ruleId={ruleId} version={version} />}
      </div>
    </div>
  )
}

const scopes = ['national', 'provincial', 'local']

export function RuleCitation({ ruleId, version }: RuleExplanationProps) {
  const t = useT()
  const at = useCounty()
  const request = useOperation(getRule, { params: { ruleId }, query: version === undefined ? { at } : { version } })
  return (
    <QueryBoundary request={request}>
      {(rule) => (
        <dl className="facts inset">
          <div>
            <dt>{t('console.rule.name')}</dt>
            <dd>{rule.name}</dd>
          </div>
          <div>
            <dt>{t('console.rule.citation')}</dt>
            <dd>{rule.citation}</dd>
          </div>
          <div>
            <dt>{t('console.rule.scope')}</dt>
            <dd>{scopes.includes(rule.scope) ? t(dynamicKey(`console.scope.${rule.scope}`)) : rule.scope}</dd>
          </div>
        </dl>
      )}
    </QueryBoundary>
  )
}
