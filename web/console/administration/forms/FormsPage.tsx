/** 表单管理. The URL selects a list (`view`), a form's results (`form`) or its designer (`design`). */
import type { ReactElement } from 'react'
import { getForm } from '#contract/administration/forms'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { WorkAreaPage } from '../../core/cases/WorkAreaPage.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { Designer } from './designer/Designer.tsx'
import { FormList } from './FormList.tsx'
import { useFormParams } from './officeForm.ts'
import { FillableForms, SentReplies } from './RespondentLists.tsx'
import { FormResults } from './results/FormResults.tsx'
import './forms.css'

const views = ['manage', 'fill', 'sent'] as const
const Approvals = (): ReactElement => <WorkAreaPage only="form-approval" />
const lists = { manage: FormList, fill: FillableForms, sent: SentReplies, approve: Approvals }

export function FormsPage(): ReactElement {
  const t = useT()
  const address = useUrlState()
  const formId = address.get('design') ?? address.get('form')
  const request = useOperation(getForm, { params: useFormParams(formId ?? '') }, { enabled: formId !== undefined })
  const Detail = address.get('design') === undefined ? FormResults : Designer
  if (formId !== undefined) return <QueryBoundary request={request}>{(form) => <Detail key={form.id} form={form} />}</QueryBoundary>
  // Links to cases name their procedure in `kind`.
  const view = address.get('kind') === undefined ? (views.find((each) => each === address.get('view')) ?? 'manage') : 'approve'
  const List = lists[view]
  const links = [
    ...views.map((key) => ({ key, href: `/forms?view=${key}`, name: t(`officeForms.views.${key}`), current: key === view })),
    { key: 'approve', href: '/forms?kind=form-approval', name: t('officeForms.approve'), current: view === 'approve' },
  ]
  return (
    <>
      <TabLinks isBar label={t('formDesigner.lists')} links={links} />
      <List />
    </>
  )
}
