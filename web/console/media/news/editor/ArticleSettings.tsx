/** An article's cover, channel, audience and dates. */
import { Button, Checkbox } from 'antd'
import { useState } from 'react'
import { documentFiles } from '#contract/media/document'
import { audiences, listOwnChannels } from '#contract/media/newsEditing'
import type { Problem } from '../../../../shared/client.ts'
import { momentAt } from '../../../../shared/dates.ts'
import { useT } from '../../../../shared/i18n.ts'
import { type LoadFile, Picture } from '../../../../shared/media/document/Picture.tsx'
import { useOperation } from '../../../../shared/query.ts'
import { optionsFrom, type Questions } from '../../../../shared/questions.ts'
import { dayAfter } from '../../../../shared/months.ts'
import { Field } from '../../../ui/field/Field.tsx'
import { FileButton } from '../../../ui/field/FileButton.tsx'
import { MomentField } from '../../../ui/field/MomentField.tsx'
import { OrganisationField } from '../../../ui/field/OrganisationField.tsx'
import { useToday } from '../../../ui/field/today.ts'
import { Fields } from '../../../ui/form/Fields.tsx'
import type { Content, DraftSession, SavedDraft } from './draftSession.ts'
import { addPicture } from './insertContent.ts'

interface ArticleSettingsProps {
  organisationId: string
  session: DraftSession
  content: Content
  /** The draft as it was opened; undefined for a new one. */
  opened: SavedDraft | undefined
  loadFile: LoadFile
  problem: Problem | null
}

export function ArticleSettings({ organisationId, session, content, opened, loadFile, problem }: ArticleSettingsProps) {
  const t = useT()
  const today = useToday()
  const channels = useOperation(listOwnChannels, { params: { organisationId } }).data?.items ?? []
  const { channelId, audience, audienceId, publishAt } = content
  const errorOf = (name: string) => problem?.of(`body.content.${name}`)
  const change = (part: Partial<Content>) => session.change(part)
  const fields: Questions<Content> = {
    channelId: {
      type: 'one of',
      label: t('newsroom.field.channelId'),
      ...optionsFrom(channels.filter(({ id, isHidden }) => !isHidden || id === channelId).map(({ id, name }) => [id, t(name)])),
    },
    hasConsent: channelId === 'PEOPLE' && { type: 'yes/no', label: t('newsroom.field.hasConsent') },
    audience: { type: 'one of', label: t('newsroom.field.audience'), options: audiences, also: () => ({ audienceId: null }) },
    audienceId: audience === 'SUBTREE' && {
      type: 'own',
      label: t('newsroom.field.audienceId'),
      field: (
        <OrganisationField
          // The field has no name for an id that it has not searched for.
          value={audienceId === opened?.content.audienceId ? opened.audienceName : audienceId}
          onOrganisation={(id) => change({ audienceId: id })}
        />
      ),
    },
    summary: { type: 'text', label: t('newsroom.field.summary'), hint: t('newsroom.hint.summary'), longest: 200, lines: 2 },
    source: { type: 'text', label: t('newsroom.field.source'), example: t('newsroom.hint.source'), longest: 200 },
    correctionNote: (opened?.revision ?? 0) > 0 && {
      type: 'text',
      label: t('newsroom.field.correctionNote'),
      hint: t('newsroom.hint.correctionNote'),
      longest: 500,
      lines: 2,
    },
    expiresOn: { type: 'day', label: t('newsroom.field.expiresOn'), hint: t('newsroom.hint.expiresOn') },
  }
  return (
    <section className="card" aria-label={t('newsroom.settings')}>
      <CoverField session={session} content={content} loadFile={loadFile} error={errorOf('coverFileId')} />
      <Fields fields={fields} value={content} change={change} error={errorOf} />
      <Checkbox
        checked={publishAt !== null}
        onChange={({ target }) => change({ publishAt: target.checked ? momentAt(dayAfter(today, 1), '08:00') : null })}
      >
        {t('newsroom.schedule')}
      </Checkbox>
      {publishAt !== null && (
        <Field label={t('newsroom.field.publishAt')} hint={t('newsroom.hint.publishAt')} error={errorOf('publishAt')}>
          <MomentField value={publishAt} onMoment={(moment) => change({ publishAt: moment })} />
        </Field>
      )}
    </section>
  )
}

type CoverFieldProps = Pick<ArticleSettingsProps, 'session' | 'content' | 'loadFile'> & { error: string | undefined }

function CoverField({ session, content: { coverFileId, document }, loadFile, error }: CoverFieldProps) {
  const t = useT()
  const [refusal, setRefusal] = useState<string>()
  const firstPictureId = documentFiles(document).find(({ kind }) => kind === 'image')?.fileId
  async function upload(file: File): Promise<void> {
    const picture = await addPicture(file, file.name, (added) => session.addFile(added))
    setRefusal(picture === undefined ? t('newsroom.file.picture', { name: file.name }) : undefined)
    if (picture !== undefined) session.change({ coverFileId: picture.fileId })
  }
  return (
    <Field label={t('newsroom.field.coverFileId')} error={refusal ?? error} group>
      <div className="stack article-cover">
        {coverFileId !== null && (
          <Picture key={coverFileId} fileId={coverFileId} name="" alt={t('newsroom.cover.label')} loadFile={loadFile} />
        )}
        <div className="buttons">
          <FileButton accept="image/*" onFiles={([file]) => void upload(file)}>
            {t('newsroom.cover.upload')}
          </FileButton>
          {coverFileId !== null && <Button onClick={() => session.change({ coverFileId: null })}>{t('newsroom.cover.remove')}</Button>}
          {coverFileId === null && firstPictureId !== undefined && (
            <Button onClick={() => session.change({ coverFileId: firstPictureId })}>{t('newsroom.cover.useFirst')}</Button>
          )}
        </div>
      </div>
    </Field>
  )
}
