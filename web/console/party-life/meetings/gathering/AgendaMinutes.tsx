import { Button, Input } from 'antd'
import { useT } from '../../../../shared/i18n.ts'
import { newItem, type RecordFormState } from '../../../../shared/party-life/meetings/record.ts'
import { LongText } from '../../../ui/field/LongText.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { useRoll } from './roll.tsx'
import { VoteFields } from './VoteFields.tsx'

/** Edits the notes and votes of each agenda item. */
export function AgendaMinutes({ recording }: { recording: RecordFormState }) {
  const t = useT()
  const toast = useToast()
  const { gathering, record, change, items, votes, error } = recording
  const { agenda, speeches } = record
  const { rows } = useRoll(gathering)
  const withCurrentRoster = { ...gathering, roster: rows }
  return (
    <div className="agenda-minutes stack">
      {agenda.map((item, index) => (
        <section key={item.id} aria-label={t('console.agenda.item', { number: index + 1 })}>
          <div className="line">
            <span className="number">{index + 1}</span>
            <Input
              aria-label={t('console.agenda.item', { number: index + 1 })}
              aria-invalid={error(`agenda.${index}`) !== undefined}
              value={item.title}
              maxLength={120}
              onChange={(event) => items.set(item, { title: event.target.value })}
            />
            <Button
              aria-label={t('console.removeNamed', { name: item.title })}
              onClick={() => {
                items.remove(item)
                toast(t('console.agenda.removed'), () => change({ agenda, speeches, votes: record.votes }))
              }}
            >
              {t('console.remove')}
            </Button>
          </div>
          <LongText
            aria-label={t('console.agenda.note', { number: index + 1 })}
            placeholder={t('console.agenda.notePlaceholder')}
            lines={2}
            value={item.note}
            maxLength={4000}
            onText={(note) => items.set(item, { note })}
          />
          {record.votes.map(
            (vote, n) =>
              vote.itemId === item.id && (
                <VoteFields
                  key={vote.key}
                  gathering={withCurrentRoster}
                  vote={vote}
                  error={(name) => error(`resolutions.${n}.${name}`)}
                  onChange={(part) => votes.set(vote, part)}
                  onRemove={() => {
                    votes.remove(vote)
                    toast(t('console.resolution.removed'), () => change({ votes: record.votes }))
                  }}
                />
              ),
          )}
          <button type="button" className="link" onClick={() => votes.begin(item.id, item.title)}>
            {t('console.resolution.add')}
          </button>
        </section>
      ))}
      <Button type="dashed" onClick={() => items.add(newItem())}>
        {t('console.agenda.add')}
      </Button>
    </div>
  )
}
