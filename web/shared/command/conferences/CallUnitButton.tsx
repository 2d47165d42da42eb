/** Calls the person on duty at a unit and shows the call in place. For the console and the big screen. */
import { Suspense, useState } from 'react'
import { putConference } from '#contract/command/conferences'
import { Room } from '../../core/rooms/lazy.ts'
import { useAction } from '../../query.ts'
import { Loading } from '../../states.tsx'
import { useT } from './translations.ts'
import { requestId } from '../../requestId.ts'

interface CallUnitButtonProps {
  /** An agency or a party organisation. */
  unitId: string
  /** The subject of the call, such as an incident's title. By default, the names of both units. */
  title?: string | undefined
  onStarted?: ((roomId: string) => void) | undefined
}

export function CallUnitButton(props: CallUnitButtonProps) {
  return <UnitCall key={props.unitId} {...props} />
}

function UnitCall({ unitId, title, onStarted }: CallUnitButtonProps) {
  const t = useT()
  const [roomId, setRoomId] = useState<string>()
  const { run, busy, problem } = useAction(putConference)
  async function start() {
    const started = await run({
      params: { conferenceId: requestId('call', unitId, title) },
      body: { unitIds: [unitId], ...(title && { title }) },
    })
    setRoomId(started.roomId)
    onStarted?.(started.roomId)
  }
  const close = (
    <button type="button" className="button outline small" onClick={() => setRoomId(undefined)}>
      {t('conferences.close')}
    </button>
  )
  if (roomId !== undefined)
    return (
      <div className="unit-call">
        <Suspense fallback={<Loading />}>
          <Room roomId={roomId} after={close} />
        </Suspense>
      </div>
    )
  return (
    <>
      <button type="button" className="button outline small" disabled={busy} onClick={() => void start().catch(() => {})}>
        {t('conferences.callUnit')}
      </button>
      {problem && (
        <span className="bad" role="alert">
          {problem.message}
        </span>
      )}
    </>
  )
}
