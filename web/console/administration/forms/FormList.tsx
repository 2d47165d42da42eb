import { Button } from 'antd'
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { formAudiences } from '#contract/administration/formDesign'
import { formStates, listForms } from '#contract/administration/forms'
import { type FormDesign, listFormTemplates } from '#procedures'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { audienceOf } from '../../ui/audience.ts'
import { dateText, dateTimeText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { statusCell } from '../../ui/list/renderCell.tsx'
import { designerPath, resultsPath, useCreateForm } from './officeForm.ts'
import { describeFormState } from './statuses.ts'

/** The forms that the current office has designed. */
export function FormList(): ReactElement {
  const t = useT()
  const organisationId = useSession().post?.organisationId ?? ''
  const filters = useFilters({
    q: { type: 'text', label: t('officeForms.search') },
    state: { type: 'one of', label: t('formDesigner.state'), none: t('formDesigner.anyState'), options: formStates },
  })
  const request = useList(listForms, { params: { organisationId }, query: filters.chosen })
  return (
    <ListPage
      label={t('officeForms.views.manage')}
      request={request}
      filters={filters}
      empty={t(filters.narrowed ? 'formDesigner.noMatch' : 'formDesigner.empty')}
      idOf={({ id }) => id}
      adds={{ words: t('formDesigner.create') }}
      columns={[
        {
          key: 'title',
          title: t('formDesigner.title'),
          cell: ({ id, title, state }) => (
            <Link href={state === 'DRAFT' ? designerPath(id) : resultsPath(id)}>{title || t('formDesigner.untitled')}</Link>
          ),
          value: ({ title }) => title || t('formDesigner.untitled'),
        },
        { key: 'audience', title: t('formDesigner.audience'), cell: ({ audience }) => t(formAudiences.words[audience]) },
        { key: 'state', title: t('formDesigner.state'), ...statusCell(describeFormState) },
        { key: 'replies', title: t('formDesigner.counted'), number: true, cell: ({ replies }) => replies },
        {
          key: 'version',
          title: t('formDesigner.version'),
          hideWhenNarrow: true,
          cell: ({ liveVersion }) => (liveVersion === null ? '—' : t('formDesigner.versionName', { version: liveVersion })),
        },
        { key: 'closesOn', title: t('formDesigner.closesOn'), cell: ({ closesOn }) => dateText(closesOn) },
        { key: 'updatedAt', title: t('formDesigner.updatedAt'), hideWhenNarrow: true, cell: ({ updatedAt }) => dateTimeText(updatedAt) },
      ]}
      // A row sets `form` in the URL, which FormsPage shows as a whole page.
      panes={{ form: () => false, new: () => ({ title: t('formDesigner.create'), body: <Templates /> }) }}
    />
  )
}

function Templates(): ReactElement {
  const t = useT()
  const templates = Object.values(listFormTemplates(useLanguage()))
  const { create, busy, problem } = useCreateForm()
  const isBranch = ['branch', 'village'].includes(audienceOf(useSession().post))
  const blank: FormDesign = {
    title: '',
    description: '',
    audience: isBranch ? 'MEMBERS' : 'COLLECTION',
    repeatable: false,
    anonymous: false,
    sensitive: false,
    approvals: [],
    fields: [],
  }
  return (
    <>
      <FormError problem={problem} />
      <div className="card">
        <h3>{t('formDesigner.blank')}</h3>
        <p className="quiet">{t('formDesigner.blankHint')}</p>
        <Button type="primary" disabled={busy} onClick={() => create(blank)}>
          {t('formDesigner.createBlank')}
        </Button>
      </div>
      {templates.map((design) => (
        <div key={design.title} className="card" role="group" aria-label={design.title}>
          <h3>
            {design.title} <span className="tag">{t(formAudiences.words[design.audience])}</span>
          </h3>
          <p className="quiet">{design.fields.map(({ label }) => label).join(t('shared.confirmers.and'))}</p>
          <Button disabled={busy} onClick={() => create(design)}>
            {t('formDesigner.useTemplate')}
          </Button>
        </div>
      ))}
    </>
  )
}
