/** Video pages: a standalone room, a gathering's room, and the entry page for guests with an invitation link. */
import { useState } from 'react'
import { Link } from 'wouter'
import { enterAsGuest, getInvitation, getRoomRecord } from '#contract/core/rooms'
import { newId } from '../../../shared/device.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { GatheringRoom } from '../../../shared/core/rooms/GatheringVideo.tsx'
import { JoinedRoom } from '../../../shared/core/rooms/Room.tsx'
import { RoomOnAccept } from '../../../shared/core/rooms/RoomOnAccept.tsx'
import { RoomRecord } from '../../../shared/core/rooms/RoomRecord.tsx'
import type { Seat } from '../../../shared/core/rooms/seat.ts'
import { useT } from '../../../shared/core/rooms/translations.ts'
import { Empty, Failed, Loading } from '../../../shared/states.tsx'
import { type GatheringPath, gatheringHref } from '../../party-life/meetings/meeting/gathering.ts'
import { Page } from '../../ui/Page.tsx'
import { Form } from '../../ui/form/Form.tsx'
import { Field } from '../../ui/Field.tsx'

export function RoomPage({ roomId }: { roomId: string }) {
  const t = useT()
  const title = useOperation(getRoomRecord, { params: { roomId } }).data?.title
  const after = (
    <>
      <RoomRecord roomId={roomId} />
      <Link href="/" className="button" replace>
        {t('rooms.home')}
      </Link>
    </>
  )
  return (
    <Page title={t('rooms.title')} back="/">
      {title !== undefined && <p className="quiet">{title}</p>}
      <RoomOnAccept roomId={roomId} after={after} />
    </Page>
  )
}

export function GatheringByVideo({ organisationId, gatheringId: id }: GatheringPath) {
  const t = useT()
  const path = gatheringHref({ organisationId, id })
  const after = (
    <Link href={path} className="button" replace>
      {t('rooms.meeting.back')}
    </Link>
  )
  return (
    <Page title={t('rooms.meeting.title')} back={path}>
      <GatheringRoom gathering={{ organisationId, id }} after={after} />
    </Page>
  )
}

/** Returns a guest ID that survives a reload of this tab, so the guest keeps their seat. */
function guestId(): string {
  const id = sessionStorage.getItem('guest') ?? newId()
  sessionStorage.setItem('guest', id)
  return id
}

export function GuestInvitationPage({ invitationId }: { invitationId: string }) {
  const t = useT()
  const [seat, setSeat] = useState<Seat>()
  const [name, setName] = useState('')
  const secret = location.hash.replaceAll(/[^\w.-]/g, '') || '-'
  const { data, error, refetch } = useOperation(getInvitation, { params: { invitationId }, secret }, { enabled: seat === undefined })
  const entering = useAction(enterAsGuest)
  const enter = () => entering.run({ params: { invitationId, guestId: guestId() }, body: { name }, secret }).then(setSeat)
  return (
    <Page title={t('rooms.title')} back="/">
      {seat !== undefined ? (
        <JoinedRoom seat={seat} again={() => setSeat(undefined)} />
      ) : error ? (
        error.code === 'OFFLINE' ? (
          <Failed problem={error} retry={() => void refetch()} />
        ) : (
          <Empty text={error.message} />
        )
      ) : data === undefined ? (
        <Loading />
      ) : (
        <Form
          className="card"
          action={entering}
          ready={name.trim() !== ''}
          errorFields={['body.name']}
          submitLabel={t('rooms.guest.enter')}
          onSend={enter}
        >
          <h2>{t('rooms.guest.invites', { name: data.byName })}</h2>
          <p>{data.title}</p>
          <Field label={t('rooms.guest.name')} error={entering.problem?.of('body.name')}>
            {(aria) => (
              <input {...aria} required maxLength={30} autoComplete="name" value={name} onChange={({ target }) => setName(target.value)} />
            )}
          </Field>
          <p className="quiet">{t('rooms.guest.note')}</p>
        </Form>
      )}
    </Page>
  )
}
