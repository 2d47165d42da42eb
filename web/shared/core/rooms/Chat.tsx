/** A room's chat messages and announcements. A failed message stays in the input and keeps its ID, so a retry does not duplicate it. */
import { useEffect, useRef } from 'react'
import { putMessage, roomParts } from '#contract/core/rooms'
import { formatTime } from '../../dates.ts'
import { newId } from '../../device.ts'
import { InlineField, InlineForm } from '../../form/InlineForm.tsx'
import { useDraft } from '../../form/draft.ts'
import { useLanguage } from '../../i18n.ts'
import type { RoomContext } from './seat.ts'
import { useT } from './translations.ts'

export function Chat({ here: { seat, room, act } }: { here: RoomContext }) {
  const t = useT()
  const language = useLanguage()
  const list = useRef<HTMLDivElement>(null)
  const draft = useDraft(`chat.${seat.seatId}`, { id: '', text: '' })
  const last = room.messages.at(-1)?.id
  useEffect(() => void (last && list.current?.scrollTo(0, list.current.scrollHeight)), [last])
  async function send() {
    const message = draft.value
    if (message.text.trim() === '') return
    if (await act(putMessage, { params: { messageId: message.id }, body: { text: message.text } })) draft.clear(message)
  }
  const isGuest = (seatId: string) => room.people.find((person) => person.seatId === seatId)?.part === 'GUEST'
  return (
    <section aria-label={t('rooms.chat')}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it scrolls, by keys too */}
      <div ref={list} className="room-messages" role="log" aria-label={t('rooms.chat')} tabIndex={0}>
        {room.messages.length === 0 && <p className="quiet">{t('rooms.noMessages')}</p>}
        {room.messages.map(({ id, at, seatId, name, text }) =>
          seatId === null ? (
            <p key={id} className="quiet">
              {formatTime(at, language)} {text[language]}
            </p>
          ) : (
            <p key={id} className="prose">
              <small>
                {formatTime(at, language)} {isGuest(seatId) && t(roomParts.words.GUEST)} {name}
              </small>
              {text[language]}
            </p>
          ),
        )}
      </div>
      <InlineForm className="inline-row" submitLabel={t('rooms.send')} onSend={send}>
        <InlineField
          label={t('rooms.write')}
          hidesLabel
          maxLength={500}
          value={draft.value.text}
          onChange={(text) => draft.set({ id: newId(), text })}
        />
      </InlineForm>
    </section>
  )
}
