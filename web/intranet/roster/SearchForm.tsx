/** The form of the combined search, with the office's saved searches. */
import { Button, Checkbox, Input, Popconfirm } from 'antd'
import { useState } from 'react'
import { educationTiers, sexes } from '#contract/intranet/personnel'
import { type Criteria, deleteSavedSearch, listSavedSearches, putSavedSearch, textCriteria, yearCriteria } from '#contract/intranet/roster'
import { Field } from '../../console/ui/field/Field.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { NativeSelect } from '../../console/ui/field/NativeSelect.tsx'
import { useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { flagCriteria, useSearch } from './criteria.ts'
import { requestId } from '../../shared/requestId.ts'
import { SearchForm as SharedSearchForm } from '../../shared/form/SearchForm.tsx'

export function SearchForm({ organisationId }: { organisationId: string }) {
  const t = useT()
  const { criteria: applied, columns, setSearch } = useSearch()
  const [criteria, setCriteria] = useState(applied)
  const [name, setName] = useState('')
  // The saved search that the criteria were taken from, as it was then.
  const [opened, setOpened] = useState<{ name: string; version: number }>()
  const saved = useOperation(listSavedSearches, { params: { organisationId } }).data?.items ?? []
  const [saving, deleting] = [useAction(putSavedSearch), useAction(deleteSavedSearch)]
  const change = (key: keyof Criteria, value: string | number | undefined) =>
    setCriteria({ ...criteria, [key]: value === '' ? undefined : value })
  function apply(next: Criteria, nextColumns = columns) {
    setCriteria(next)
    setSearch({ criteria: next, columns: nextColumns })
  }
  // The toolbar owns these criteria, and may have changed them since the form opened.
  const current = { ...criteria, q: applied.q, on: applied.on, unitId: applied.unitId, level: applied.level }
  function save() {
    apply(current)
    const replaced = [opened, ...saved].find((search) => search?.name === name.trim())
    setOpened(undefined)
    const body = { name: name.trim(), criteria: { ...current, on: undefined }, columns: [...columns], version: replaced?.version }
    saving.run({ params: { organisationId, searchId: requestId('search', organisationId, body) }, body }).then(
      () => setName(''),
      () => {},
    )
  }
  const educationSelect = (key: 'education' | 'fullTimeEducation') => (
    <Field label={t(`cadreRoster.criteria.${key}`)}>
      <NativeSelect
        value={criteria[key] ?? ''}
        none={t('cadreRoster.any')}
        options={educationTiers.slice(1)}
        nameOf={(level) => t('cadreRoster.atLeast', { level: t(educationTiers.words[level]) })}
        onChoose={(level) => change(key, level)}
      />
    </Field>
  )
  return (
    <SharedSearchForm className="stack" aria-label={t('cadreRoster.search')} onSend={() => apply(current)}>
      {saved.length > 0 && (
        <div className="buttons" role="group" aria-label={t('cadreRoster.saved')}>
          <span className="quiet">{t('cadreRoster.saved')}</span>
          {saved.map((search) => (
            <span key={search.id}>
              <Button size="small" onClick={() => (setOpened(search), apply({ ...search.criteria, on: applied.on }, search.columns))}>
                {search.name}
              </Button>
              <Popconfirm
                title={t('cadreRoster.deleteSaved', search)}
                onConfirm={() => deleting.run({ params: { organisationId, searchId: search.id } }).catch(() => {})}
              >
                <Button size="small" type="text" aria-label={t('cadreRoster.deleteSaved', search)}>
                  ×
                </Button>
              </Popconfirm>
            </span>
          ))}
        </div>
      )}
      <p className="quiet">{t('cadreRoster.searchHint')}</p>
      <div className="roster-criteria">
        <Field label={t('dossier.sex')}>
          <NativeSelect
            value={criteria.sex ?? ''}
            none={t('cadreRoster.any')}
            options={sexes}
            nameOf={(sex) => t(sexes.words[sex])}
            onChoose={(sex) => change('sex', sex)}
          />
        </Field>
        {educationSelect('education')}
        {educationSelect('fullTimeEducation')}
        {yearCriteria.map((key) => (
          <Field key={key} label={t(yearCriteria.words[key])} group>
            <span className="roster-range">
              {(['Min', 'Max'] as const).map((end) => (
                <Input
                  key={end}
                  type="number"
                  min={0}
                  max={120}
                  aria-label={t(`cadreRoster.range${end}`, { name: t(yearCriteria.words[key]) })}
                  placeholder={t(`cadreRoster.range${end}`, { name: '' })}
                  value={criteria[`${key}${end}`] ?? ''}
                  onChange={({ target }) => change(`${key}${end}`, target.value === '' ? undefined : Number(target.value))}
                />
              ))}
            </span>
          </Field>
        ))}
        {textCriteria.map((key) => (
          <Field key={key} label={t(textCriteria.words[key])}>
            <Input maxLength={100} value={criteria[key] ?? ''} onChange={({ target }) => change(key, target.value)} />
          </Field>
        ))}
      </div>
      <div className="buttons">
        {flagCriteria.map((key) => (
          <Checkbox
            key={key}
            checked={criteria[key] !== undefined}
            onChange={({ target }) => change(key, target.checked ? 'yes' : undefined)}
          >
            {t(`cadreRoster.criteria.${key}`)}
          </Checkbox>
        ))}
      </div>
      <FormError problem={saving.problem ?? deleting.problem} />
      <div className="buttons sticky">
        <Button type="primary" htmlType="submit">
          {t('cadreRoster.find')}
        </Button>
        <Button onClick={() => apply({})}>{t('cadreRoster.reset')}</Button>
        <Input
          className="roster-name"
          maxLength={40}
          aria-label={t('cadreRoster.searchName')}
          placeholder={t('cadreRoster.searchName')}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
        <Button disabled={name.trim() === ''} loading={saving.busy} onClick={save}>
          {t('cadreRoster.save')}
        </Button>
      </div>
    </SharedSearchForm>
  )
}
