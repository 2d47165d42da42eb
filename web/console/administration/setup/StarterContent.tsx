/** 入门内容: the office reads the bundled items and adopts some or all of them. */
import { Button, Drawer, Tabs } from 'antd'
import { type ReactElement, useState } from 'react'
import {
  adoptStarterContent,
  getStarterContent,
  isAdoptable,
  putStarterRequest,
  type StarterItem,
  starterKinds,
  starterStates,
} from '#contract/administration/setup'
import type { ReturnsOf } from '#contract/operation'
import { useT } from '../../../shared/i18n.ts'
import { QuestionList } from '../../../shared/party-life/questionbank/QuestionView.tsx'
import { useAction, useOperation } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { type Column, DataTable } from '../../ui/list/DataTable.tsx'
import { StatusBadge, type Tone } from '../../ui/list/StatusBadge.tsx'
import type { TableSelection } from '../../ui/list/tableProps.ts'
import { usePermission } from '../../ui/permissions.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'

const tones: Record<StarterItem['state'], Tone> = {
  AVAILABLE: 'calm',
  ADOPTED: 'ok',
  WITHDRAWN: 'calm',
}

function FullText({ item }: { item: StarterItem }): ReactElement {
  const t = useT()
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll the text
    <article className="stack" tabIndex={0}>
      {item.sections.map(({ title, text }) => (
        <section key={title} className="stack" lang="zh">
          <h3>{title}</h3>
          <p className="prose">{text}</p>
        </section>
      ))}
      {item.questions.length > 0 && <h3>{t('setup.starter.questions')}</h3>}
      <QuestionList questions={item.questions} />
    </article>
  )
}

interface ItemTabsProps {
  items: readonly StarterItem[]
  selection: TableSelection<StarterItem> | undefined
  onOpen: (item: StarterItem) => void
}

function ItemTabs({ items, selection, onOpen }: ItemTabsProps): ReactElement {
  const t = useT()
  const columns: Column<StarterItem>[] = [
    {
      key: 'title',
      title: t('setup.starter.title'),
      cell: (item) => (
        <Button type="link" size="small" onClick={() => onOpen(item)}>
          {item.title}
        </Button>
      ),
    },
    { key: 'summary', title: t('setup.starter.summary'), cell: ({ summary }) => t(summary) },
    {
      key: 'state',
      title: t('setup.starter.state'),
      cell: ({ state }) => <StatusBadge tone={tones[state]}>{t(starterStates.words[state])}</StatusBadge>,
    },
  ]
  const tabs = starterKinds.flatMap((kind) => {
    const rows = items.filter((item) => item.kind === kind)
    const label = t(starterKinds.words[kind])
    const children = <DataTable embedded label={label} columns={columns} rows={rows} idOf={({ key }) => key} selection={selection} />
    return rows.length === 0 ? [] : [{ key: kind, label, children }]
  })
  return <Tabs items={tabs} />
}

interface AdoptAllPanelProps {
  items: readonly StarterItem[]
  onConfirm: () => void
  onCancel: () => void
}

/** Counts the items by kind, because most are on tabs that the user may not have opened. */
function AdoptAllPanel({ items, onConfirm, onCancel }: AdoptAllPanelProps): ReactElement {
  const t = useT()
  const label = t('setup.starter.confirm')
  return (
    <ConfirmPanel
      label={label}
      submitLabel={label}
      cancelLabel={t('console.cancel')}
      busy={false}
      onConfirm={onConfirm}
      onCancel={onCancel}
    >
      <p>{t('setup.starter.adoptAllEffect', { n: items.length })}</p>
      <ul>
        {starterKinds.map((kind) => {
          const n = items.filter((item) => item.kind === kind).length
          return n > 0 && <li key={kind}>{t('setup.starter.kindCount', { kind: t(starterKinds.words[kind]), n })}</li>
        })}
      </ul>
    </ConfirmPanel>
  )
}

function Adoption({ organisationId, content }: { organisationId: string; content: ReturnsOf<typeof getStarterContent> }): ReactElement {
  const t = useT()
  const mayAdopt = usePermission()('publish:study')
  const adoption = useAction(adoptStarterContent)
  const request = useAction(putStarterRequest)
  const [checked, setChecked] = useState<Record<string, boolean>>({})
  const [opened, setOpened] = useState<StarterItem>()
  const [adopted, setAdopted] = useState(0)
  const [isConfirming, setConfirming] = useState(false)
  const { items, isRequested } = content
  const params = { organisationId }
  const selection: TableSelection<StarterItem> = {
    has: ({ key }) => checked[key] === true,
    set: (rows, isSelected) => setChecked({ ...checked, ...Object.fromEntries(rows.map(({ key }) => [key, isSelected])) }),
    nameOf: ({ title }) => title,
  }
  const adoptable = items.filter(isAdoptable)
  const selected = adoptable.filter(selection.has)
  const setRequested = (value: boolean) => void request.run({ params, body: { isRequested: value } }).catch(() => {})
  function adopt(chosen: readonly StarterItem[]): void {
    setOpened(undefined)
    setConfirming(false)
    adoption.run({ params, body: { keys: chosen.map(({ key }) => key) } }).then(
      (result) => setAdopted(result.adopted),
      () => setAdopted(0),
    )
  }
  return (
    <>
      <ItemTabs items={items} selection={mayAdopt ? selection : undefined} onOpen={setOpened} />
      <FormError problem={adoption.problem ?? request.problem} />
      {mayAdopt ? (
        <div className="wizard-buttons">
          <Button type="primary" disabled={selected.length === 0 || adoption.busy} onClick={() => adopt(selected)}>
            {t('setup.starter.adoptSelected', { n: selected.length })}
          </Button>
          <Button disabled={adoptable.length === 0} loading={adoption.busy} onClick={() => setConfirming(true)}>
            {t('setup.starter.adoptAll', { n: adoptable.length })}
          </Button>
          {isRequested && <Button onClick={() => setRequested(false)}>{t('setup.starter.decline')}</Button>}
          <span role="status">{adopted > 0 && t('setup.starter.adopted', { n: adopted })}</span>
        </div>
      ) : (
        <div className="wizard-buttons">
          <Button type="primary" disabled={isRequested || adoptable.length === 0} onClick={() => setRequested(true)}>
            {t('setup.starter.request')}
          </Button>
          <span role="status">{isRequested && t('setup.starter.requested')}</span>
        </div>
      )}
      {isConfirming && <AdoptAllPanel items={adoptable} onConfirm={() => adopt(adoptable)} onCancel={() => setConfirming(false)} />}
      {opened && (
        <Drawer
          open
          size="large"
          title={opened.title}
          onClose={() => setOpened(undefined)}
          footer={
            mayAdopt &&
            isAdoptable(opened) && (
              <Button type="primary" onClick={() => adopt([opened])}>
                {t('setup.starter.adopt')}
              </Button>
            )
          }
        >
          <FullText item={opened} />
        </Drawer>
      )}
    </>
  )
}

/** The wizard's step. An administrator who may not publish passes it on to the organisation department. */
export function StarterContent({ organisationId }: { organisationId: string }): ReactElement {
  const request = useOperation(getStarterContent, { params: { organisationId } })
  return <QueryBoundary request={request}>{(content) => <Adoption organisationId={organisationId} content={content} />}</QueryBoundary>
}
