/** Fields for one agenda item in the record: discussion, speeches, proposals and votes. */
import { cut } from '#contract/characters'
import { useT } from '../../../../shared/i18n.ts'
import { optionsFrom } from '../../../../shared/questions.ts'
import { type Item, newSpeech, type RecordFormState } from '../../../../shared/party-life/meetings/record.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import { Icon } from '../../../ui/Icon.tsx'
import { VoteFields } from './VoteFields.tsx'

export function RecordItem({ item, n, recording }: { item: Item; n: number; recording: RecordFormState }) {
  const t = useT()
  const { gathering, record, items, votes, speeches, error } = recording
  return (
    <fieldset className="card">
      <legend className="unseen">{t('mobile.record.item', { n: n + 1 })}</legend>
      <Fields
        value={item}
        change={(part) => items.set(item, part)}
        error={(name) => error(`agenda.${n}.${name}`)}
        fields={{
          title: { type: 'text', label: t('mobile.record.item', { n: n + 1 }), longest: 120 },
          note: { type: 'text', label: t('mobile.record.said'), longest: 4000, lines: 2, dictated: true },
        }}
      />
      <Speeches of={item.id} recording={recording} onVote={(title) => votes.begin(item.id, title)} />
      {record.votes.map((vote, v) =>
        vote.itemId === item.id ? (
          <VoteFields
            key={vote.key}
            gathering={gathering}
            vote={vote}
            error={error(`resolutions.${v}`)}
            onChange={(part) => votes.set(vote, part)}
            onRemove={() => votes.remove(vote)}
          />
        ) : null,
      )}
      <div className="card-acts">
        <button
          type="button"
          className="text"
          onClick={() => speeches.add(newSpeech(item.id))}
          aria-label={t('mobile.record.addSpeechTo', { n: n + 1 })}
        >
          <Icon name="plus" />
          {t('mobile.record.addSpeech')}
        </button>
        <button
          type="button"
          className="text"
          aria-label={t('mobile.record.addVoteTo', { n: n + 1 })}
          onClick={() => votes.begin(item.id, item.title)}
        >
          <Icon name="plus" />
          {t('mobile.record.addVote')}
        </button>
        {record.agenda.length > 1 && (
          <button type="button" className="text quiet" onClick={() => items.remove(item)}>
            {t('mobile.record.removeItem')}
          </button>
        )}
      </div>
    </fieldset>
  )
}

interface SpeechesProps {
  /** The agenda item's ID, or null for speeches without an item. */
  of: string | null
  recording: RecordFormState
  /** Puts a proposal to the vote. */
  onVote: (title: string) => void
}

export function Speeches({ of, recording: { gathering, record, speeches, error }, onVote }: SpeechesProps) {
  const t = useT()
  return record.speeches.map((speech, n) =>
    speech.itemId === of ? (
      <fieldset key={speech.key} className="follows">
        <legend className="unseen">{t('mobile.record.speaker')}</legend>
        <Fields
          value={speech}
          change={(part) => speeches.set(speech, part)}
          error={(name) => error(`speeches.${n}.${name}`)}
          fields={{
            memberId: {
              type: 'one of',
              label: t('mobile.record.speaker'),
              none: t('shared.record.choose'),
              ...optionsFrom(gathering.roster.map(({ memberId, name }) => [memberId, name])),
            },
            gist: { type: 'text', label: t('mobile.record.gist'), longest: 2000, lines: 2, dictated: true },
          }}
        />
        <label className="tick">
          <input type="checkbox" checked={speech.proposal} onChange={(event) => speeches.set(speech, { proposal: event.target.checked })} />
          <span>{t('mobile.record.proposal')}</span>
        </label>
        <div className="card-acts">
          {speech.proposal && speech.gist.trim() !== '' && (
            <button type="button" className="text" onClick={() => onVote(cut(speech.gist.trim(), 200))}>
              {t('mobile.record.voteOnIt')}
            </button>
          )}
          <button type="button" className="text quiet" onClick={() => speeches.remove(speech)}>
            {t('mobile.record.remove')}
          </button>
        </div>
      </fieldset>
    ) : null,
  )
}
