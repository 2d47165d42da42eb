/** 政策问答: documents, local and built-in answers, and received and own questions. `?ask=…` opens the form for a new question. */
import type { ReactElement } from 'react'
import { Redirect, useSearchParams } from 'wouter'
import { knowledgeKinds } from '#contract/administration/knowledge'
import { useT } from '../../../shared/i18n.ts'
import { usePermission } from '../../ui/permissions.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { BuiltInAnswerList } from './BuiltInAnswerList.tsx'
import { DocumentList } from './DocumentList.tsx'
import { QuestionList } from './QuestionList.tsx'

export function KnowledgePage(): ReactElement {
  const t = useT()
  const may = usePermission()
  const [searchParams] = useSearchParams()
  const boxes = (['DOCUMENT', 'ANSWER', 'builtIn', 'received', 'asked'] as const).filter(
    (each) => (each !== 'received' || may('keep:register')) && (each !== 'builtIn' || may('set:rule')),
  )
  const box = boxes.find((each) => each === searchParams.get('box')) ?? 'DOCUMENT'
  if (searchParams.has('ask') && box !== 'asked') return <Redirect replace to={`/knowledge?box=asked&${searchParams.toString()}`} />
  const links = boxes.map((key) => ({
    key,
    href: `/knowledge?box=${key}`,
    name: key === 'DOCUMENT' || key === 'ANSWER' ? t(knowledgeKinds.words[key]) : t(`knowledge.views.${key}`),
    current: key === box,
  }))
  const tabs = <TabLinks isBar label={t('knowledge.view')} links={links} />
  if (box === 'builtIn') return <BuiltInAnswerList tabs={tabs} />
  return box === 'received' || box === 'asked' ? <QuestionList box={box} tabs={tabs} /> : <DocumentList kind={box} tabs={tabs} />
}
