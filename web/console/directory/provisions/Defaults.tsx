/** 默认值（待确认）: rule values without a verified source, which the top organisation confirms or replaces. */
import { Alert, Button, Popconfirm } from 'antd'
import type { ReturnsOf } from '#contract/operation'
import { confirmDefaults, type listRules } from '#contract/directory/provisions'
import { formatDate } from '../../../shared/dates.ts'
import { addTranslations, useLanguage, useLocalize, useT } from '../../../shared/i18n.ts'
import en from '../../../shared/directory/provisions/i18n/ruleDefaults.en.json'
import zh from '../../../shared/directory/provisions/i18n/ruleDefaults.zh.json'
import { useAction } from '../../../shared/query.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import type { Organisation } from '../organisations/organisation/organisation.ts'

addTranslations({ ruleDefaults: zh }, { ruleDefaults: en })

type Rule = ReturnsOf<typeof listRules>['items'][number]

export const isUnconfirmed = ({ defaultReason, confirmation }: Rule): boolean => defaultReason !== null && confirmation === null

/** Says why one rule's values are defaults, and lets the top organisation confirm them. */
export function DefaultNotice({ organisation, rule }: { organisation: Organisation; rule: Rule }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const confirming = useAction(confirmDefaults)
  const { id, defaultReason, confirmation, configurable } = rule
  if (defaultReason === null) return null
  if (confirmation !== null) {
    const description = t('ruleDefaults.confirmedBy', { name: confirmation.byName, day: formatDate(confirmation.confirmedAt, language) })
    return (
      <Alert
        type="success"
        showIcon
        style={{ background: 'var(--surface)' }}
        title={t('ruleDefaults.confirmed')}
        description={description}
      />
    )
  }
  const confirm = () => void confirming.run({ params: { organisationId: organisation.id }, body: { ruleIds: [id] } }).catch(() => {})
  const description = (
    <>
      <p>{t(configurable ? 'ruleDefaults.changeable' : 'ruleDefaults.fixed', { reason: localize(defaultReason) })}</p>
      {organisation.parentId === null ? (
        <Button loading={confirming.busy} onClick={confirm}>
          {t('ruleDefaults.confirm')}
        </Button>
      ) : (
        <p>{t('ruleDefaults.byTop')}</p>
      )}
      <FormError problem={confirming.problem} />
    </>
  )
  return (
    <Alert
      type="warning"
      showIcon
      style={{ background: 'var(--surface)' }}
      title={t('ruleDefaults.unconfirmed')}
      description={description}
    />
  )
}

/** Confirms all listed defaults at once. */
export function ConfirmListed({ organisation, rules }: { organisation: Organisation; rules: readonly Rule[] }) {
  const t = useT()
  const confirming = useAction(confirmDefaults)
  const ruleIds = rules.map(({ id }) => id)
  if (organisation.parentId !== null || ruleIds.length === 0) return null
  return (
    <>
      <FormError problem={confirming.problem} />
      <Popconfirm
        title={t('ruleDefaults.confirmListedQuestion', { count: ruleIds.length })}
        onConfirm={() => void confirming.run({ params: { organisationId: organisation.id }, body: { ruleIds } }).catch(() => {})}
      >
        <Button loading={confirming.busy}>{t('ruleDefaults.confirmListed')}</Button>
      </Popconfirm>
    </>
  )
}

declare global {
  interface TranslationKeys extends KeysOf<{ ruleDefaults: typeof zh }> {}
}
