/** 表单管理. The URL selects a list (`view`), a form's results (`form`) or its designer (`design`). */
import type { ReactElement } from 'react'
import { getForm } from '#contract/administration/forms'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState, workPath } from '../../ui/urls.ts'
import { Designer } from './designer/Designer.tsx'
import { FormList } from './FormList.tsx'
import { useFormParams } from './officeForm.ts'
import { FillableForms, SentReplies } from './RespondentLists.tsx'
import { FormResults } from './results/FormResults.tsx'
import './forms.css'

const views = ['manage', 'fill', 'sent'] as const
const lists = { manage: FormList, fill: FillableForms, sent: SentReplies }

export function FormsPage(): ReactElement {
  const t = useT()
  const address = useUrlState()
  const formId = address.get('design') ?? address.get('form')
  const request = useOperation(getForm, { params: useFormParams(formId ?? '') }, { enabled: formId !== undefined })
  const Detail = address.get('design') === undefined ? FormResults : Designer
  if (formId !== undefined) return <QueryBoundary request={request}>{(form) => <Detail key={form.id} form={form} />}</QueryBoundary>
  const view = views.find((each) => each === address.get('view')) ?? 'manage'
  const List = lists[view]
  const links = [
    ...views.map((key) => ({ key, href: `/forms?view=${key}`, name: t(`officeForms.views.${key}`), current: key === view })),
    { key: 'approve', href: `${workPath('data', 'form-approval')}&view=waiting`, name: t('officeForms.approve'), current: false },
  ]
  return (
    <>
      <div className="forms-head">
        <TabLinks className="tabs" label={t('formDesigner.lists')} links={links} />
      </div>
      <List />
    </>
  )
}
