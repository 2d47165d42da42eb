/** Finds a person's posts by full phone number. Each lookup is counted and audited, so the page searches only on submit. */
import { Button, Input, type InputRef } from 'antd'
import { useState } from 'react'
import { findPostsOf } from '#contract/portal/posts'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useAutoFocus } from '../../../ui/field/keyboard.ts'
import { SplitView } from '../../../ui/list/SplitView.tsx'
import { DataTable } from '../../../ui/list/DataTable.tsx'
import { pageTitle } from '../../../ui/navigation.ts'
import { usePostColumns } from './columns.tsx'
import type { PostAssignment } from './EndPost.tsx'
import { PostPane } from './PostPane.tsx'
import { SearchForm } from '../../../../shared/form/SearchForm.tsx'

export function PersonPostsPage() {
  const t = useT()
  const columns = usePostColumns('place')
  const first = useAutoFocus<InputRef>()
  const finding = useAction(findPostsOf)
  const [phone, setPhone] = useState('')
  const [found, setFound] = useState<PostAssignment[]>()
  const [openId, setOpenId] = useState<string>()
  const opened = found?.find(({ id }) => id === openId)

  async function find() {
    setFound(undefined)
    const { items } = await finding.run({ body: { phone } })
    setFound(items)
    setOpenId(items.length === 1 ? items[0]?.id : undefined)
  }

  const list = (
    <>
      <SearchForm className="exact" action={finding} ready={phone.length === 11} onSend={find} noValidate>
        <Field label={t('console.posts.phone')} hint={t('console.posts.phoneHint')} error={finding.problem?.of('body.phone')}>
          <Input
            ref={first}
            inputMode="numeric"
            autoComplete="off"
            maxLength={11}
            value={phone}
            onChange={(event) => setPhone(event.target.value.trim())}
          />
        </Field>
        <Button htmlType="submit" type="primary" loading={finding.busy} disabled={phone.length !== 11}>
          {t('console.posts.find')}
        </Button>
      </SearchForm>
      {finding.problem?.of('body.phone') === undefined && <FormError problem={finding.problem} />}
      {found?.length === 0 && <Empty text={t('console.posts.noneOf')} />}
      {found !== undefined && found.length > 0 && (
        <DataTable
          label={t(pageTitle('people'))}
          columns={columns}
          rows={found}
          idOf={(row) => row.id}
          openId={openId}
          onOpen={(row) => setOpenId(row.id)}
        />
      )}
    </>
  )
  const record =
    opened === undefined
      ? null
      : {
          key: opened.id,
          title: t('console.posts.one'),
          body: <PostPane post={opened} onEnded={() => setFound(found?.filter(({ id }) => id !== opened.id))} />,
        }
  return <SplitView list={list} record={record} onClose={() => setOpenId(undefined)} />
}
