/** 上线检查: each item with its state, what is missing, and the way to the page that fixes it. */
import { CheckCircleOutlined, ClockCircleOutlined, ExclamationCircleOutlined } from '@ant-design/icons'
import { Alert, Button, Table } from 'antd'
import { Link } from 'wouter'
import { type ChecklistItem, checklistItems, checklistStates, finishSetup } from '#contract/administration/setup'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { pathOf } from '../../ui/navigation.ts'
import { usePermittedPages } from '../../ui/permissions.ts'
import type { Checklist } from './Settings.tsx'

const keepLines = { whiteSpace: 'pre-line' } as const
const icons = { DONE: CheckCircleOutlined, ADVISED: ExclamationCircleOutlined, MISSING: ClockCircleOutlined }

/** A gap in one of these items leaves some work without a person. */
const staffingKeys: readonly ChecklistItem['key'][] = ['posts', 'workflows', 'duesClerks']

export function ChecklistTable({ checklist: { items, finished } }: { checklist: Checklist }) {
  const t = useT()
  const organisationId = useSession().post?.organisationId ?? ''
  const pages = usePermittedPages()()
  const finishing = useAction(finishSetup)
  const missing = items.filter(({ state }) => state === 'MISSING').length
  const gaps = items.filter(({ key, state }) => state === 'ADVISED' && staffingKeys.includes(key))
  const readiness = gaps.length > 0 ? 'setup.understaffed' : 'setup.ready'

  function linkOf({ key, state }: ChecklistItem) {
    const isPage = key === 'holidays' || key === 'rules'
    if (key === 'duesClerks' || (isPage && !pages.includes(key))) return null
    return (
      <Link href={isPage ? pathOf(key, organisationId) : `/setup?step=${key === 'workflows' ? 'posts' : key}`} className="link">
        {t(state === 'DONE' ? 'setup.view' : 'setup.handle')}
      </Link>
    )
  }

  return (
    <>
      <Alert
        type={missing + gaps.length > 0 ? 'warning' : 'success'}
        showIcon
        title={t(missing > 0 ? 'setup.missing' : readiness, { count: missing })}
        description={
          missing === 0 &&
          gaps.length > 0 &&
          gaps.map(({ key, detail }) => (
            <div key={key} style={keepLines}>
              {t(detail)}
            </div>
          ))
        }
      />
      <Table<ChecklistItem>
        size="middle"
        pagination={false}
        dataSource={items}
        columns={[
          { title: t('setup.column.item'), width: '9em', render: (_, { key }) => <b>{t(checklistItems.words[key])}</b> },
          {
            title: t('setup.column.state'),
            width: '9em',
            render(_, { state }) {
              const Icon = icons[state]
              return (
                <span className="checklist-state" data-state={state}>
                  <Icon aria-hidden /> {t(checklistStates.words[state])}
                </span>
              )
            },
          },
          { title: t('setup.column.detail'), render: (_, { detail }) => <span style={keepLines}>{t(detail)}</span> },
          { title: t('setup.column.action'), width: '6em', render: (_, item) => linkOf(item) },
        ]}
      />
      {finishing.problem && <Alert type="error" showIcon title={finishing.problem.message} />}
      {finished ? (
        <p role="status">{t('setup.finished')}</p>
      ) : (
        <Button type="primary" loading={finishing.busy} onClick={() => void finishing.run({ params: { organisationId } }).catch(() => {})}>
          {t('setup.finish')}
        </Button>
      )}
    </>
  )
}
