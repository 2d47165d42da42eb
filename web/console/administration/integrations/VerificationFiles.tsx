/** 域名校验文件: the files that WeChat and 企业微信 fetch from the root of the site. */
import { UploadOutlined } from '@ant-design/icons'
import { Alert, Button, Card, Flex, Popconfirm } from 'antd'
import type { ReactElement } from 'react'
import {
  listVerificationFiles,
  putVerificationFile,
  removeVerificationFile,
  verificationFileLimits,
} from '#contract/administration/integrations'
import type { ReturnsOf } from '#contract/operation'
import { call } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAsyncAction, useOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { FileButton } from '../../ui/field/FileButton.tsx'
import { DataTable } from '../../ui/list/DataTable.tsx'
import type { Column } from '../../ui/list/tableProps.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'

type VerificationFile = ReturnsOf<typeof listVerificationFiles>['items'][number]

export function VerificationFiles({ organisationId }: { organisationId: string }): ReactElement {
  const t = useT()
  const params = { organisationId }
  const request = useOperation(listVerificationFiles, { params })
  const { run, busy, problem } = useAsyncAction((change: () => Promise<unknown>) => change())
  function upload(file: File): void {
    // One byte past the limit gets the error that explains it. A large body would get the general advice to compress it.
    const body = file.size > verificationFileLimits.bytes ? file.slice(0, verificationFileLimits.bytes + 1) : file
    run(() => call(putVerificationFile, { params, query: { name: file.name }, body })).catch(() => {})
  }
  const remove = (name: string) => void run(() => call(removeVerificationFile, { params, query: { name } })).catch(() => {})
  const columns: Column<VerificationFile>[] = [
    {
      key: 'name',
      title: t('integrations.verification.name'),
      namesRow: true,
      cell: ({ name, url }) => (
        <a href={url} target="_blank" rel="noreferrer">
          {name}
        </a>
      ),
    },
    { key: 'uploadedAt', title: t('integrations.verification.uploadedAt'), cell: ({ uploadedAt }) => dateTimeText(uploadedAt) },
    {
      key: 'actions',
      title: t('integrations.verification.actions'),
      cell: ({ name }) => (
        <Popconfirm title={t('integrations.verification.removeSure')} onConfirm={() => remove(name)}>
          <Button size="small" disabled={busy} aria-label={`${t('integrations.verification.remove')} ${name}`}>
            {t('integrations.verification.remove')}
          </Button>
        </Popconfirm>
      ),
    },
  ]
  return (
    <Card title={t('integrations.verification.title')}>
      <Flex vertical gap={12}>
        <p className="quiet">{t('integrations.verification.hint')}</p>
        <QueryBoundary request={request}>
          {({ items }) =>
            items.length === 0 ? (
              <p>{t('integrations.verification.empty')}</p>
            ) : (
              <DataTable embedded label={t('integrations.verification.title')} columns={columns} rows={items} idOf={({ name }) => name} />
            )
          }
        </QueryBoundary>
        {problem && <Alert type="error" showIcon title={problem.fields[0]?.message ?? problem.message} />}
        <div>
          <FileButton icon={<UploadOutlined aria-hidden />} accept=".txt" loading={busy} onFiles={([file]) => upload(file)}>
            {t('integrations.verification.upload')}
          </FileButton>
        </div>
      </Flex>
    </Card>
  )
}
