/** The organisation's own channels, and the RSS addresses of its area. */
import { ArrowDownOutlined, ArrowUpOutlined, DeleteOutlined, PlusOutlined } from '@ant-design/icons'
import { Button, Checkbox, Input } from 'antd'
import { useState } from 'react'
import type { z } from 'zod'
import { getRssFeed } from '#contract/media/news'
import { listOwnChannels, putOwnChannels } from '#contract/media/newsEditing'
import { newId } from '../../../shared/device.ts'
import { byRow } from '../../../shared/form/mergeRows.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { createRowEditor } from '../../../shared/questions.ts'
import { useSession } from '../../../shared/session.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import { CopyField } from './CopyField.tsx'
import { useChannelFilter } from './useChannelFilter.ts'

type Channels = z.output<typeof listOwnChannels.returns>['items']

export function ChannelSettings({ organisationId }: { organisationId: string }) {
  const t = useT()
  const request = useOperation(listOwnChannels, { params: { organisationId } })
  return (
    <div className="page reading">
      <QueryBoundary request={request}>
        {({ items, version }) => (
          <section className="card">
            <h2>{t('newsroom.channels.builtIn')}</h2>
            <p className="chips">
              {items
                .filter(({ isBuiltIn }) => isBuiltIn)
                .map(({ id, name }) => (
                  <span key={id} className="tag">
                    {t(name)}
                  </span>
                ))}
            </p>
            <h2>{t('newsroom.channels.own')}</h2>
            <OwnChannelsForm organisationId={organisationId} saved={items.filter(({ isBuiltIn }) => !isBuiltIn)} version={version} />
          </section>
        )}
      </QueryBoundary>
      <RssAddress organisationId={organisationId} />
    </div>
  )
}

function OwnChannelsForm({ organisationId, saved, version }: { organisationId: string; saved: Channels; version: number }) {
  const t = useT()
  const toast = useToast()
  const action = useAction(putOwnChannels)
  const draft = useDraft(`channels.${organisationId}`, {
    channels: saved.map(({ id, name, isHidden }) => ({ id, name: name.zh, isHidden })),
    version,
  })
  const { channels } = draft.value
  const rows = createRowEditor(channels, (next) => draft.change({ channels: next }))
  return (
    <Form
      label={t('newsroom.channels.own')}
      draft={draft}
      fields={[]}
      conflictLabels={{
        channels: byRow<(typeof channels)[number]>(t('newsroom.channels.own'), [({ id }) => id], ({ name, isHidden }) =>
          isHidden ? `${name} · ${t('newsroom.channels.hide')}` : name,
        ),
      }}
      ready={draft.changed}
      action={action}
      submitLabel={t('newsroom.channels.save')}
      onSend={(body) => action.run({ params: { organisationId }, body })}
      onDone={() => toast(t('newsroom.channels.saved'))}
      renderMore={() => (
        <Button icon={<PlusOutlined aria-hidden />} onClick={() => rows.add({ id: newId(), name: '', isHidden: false })}>
          {t('newsroom.channels.add')}
        </Button>
      )}
    >
      <p className="quiet">{t('newsroom.channels.hint')}</p>
      <ol className="channel-rows">
        {channels.map((channel, index) => (
          <li key={channel.id}>
            <Input
              aria-label={t('newsroom.channels.name', { number: index + 1 })}
              required
              maxLength={12}
              value={channel.name}
              onChange={({ target }) => rows.set(channel, { name: target.value })}
            />
            <Checkbox checked={channel.isHidden} onChange={({ target }) => rows.set(channel, { isHidden: target.checked })}>
              {t('newsroom.channels.hide')}
            </Checkbox>
            <Button
              icon={<ArrowUpOutlined aria-hidden />}
              aria-label={t('newsroom.channels.up', channel)}
              disabled={index === 0}
              onClick={() => rows.move(channel, index - 1)}
            />
            <Button
              icon={<ArrowDownOutlined aria-hidden />}
              aria-label={t('newsroom.channels.down', channel)}
              disabled={index === channels.length - 1}
              onClick={() => rows.move(channel, index + 1)}
            />
            <Button
              icon={<DeleteOutlined aria-hidden />}
              aria-label={t('newsroom.removeNamed', channel)}
              onClick={() => rows.remove(channel)}
            />
          </li>
        ))}
      </ol>
    </Form>
  )
}

function RssAddress({ organisationId }: { organisationId: string }) {
  const t = useT()
  const county = useSession().post?.county ?? ''
  const { type: _type, label, ...options } = useChannelFilter(organisationId)
  const [channelId, setChannelId] = useState<string>()
  const query = new URLSearchParams({ county, ...(channelId !== undefined && { channelId }) })
  return (
    <section className="card">
      <h2>{t('newsroom.rss.title')}</h2>
      <p className="quiet">{t('newsroom.rss.hint')}</p>
      <NativeSelect aria-label={label} {...options} value={channelId ?? ''} onChoose={setChannelId} />
      <CopyField label={t('newsroom.rss.address')} address={`${getRssFeed.path}?${query.toString()}`} />
    </section>
  )
}
