/** Selects the organisation whose posts are listed, by Chinese characters, pinyin or initials. Defaults to the user's own. */
import { CaretDownOutlined } from '@ant-design/icons'
import { Select } from 'antd'
import { useState } from 'react'
import { findPlaces } from '#contract/portal/posts'
import { useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { renderOptionWithPath } from '../../../ui/field/OrganisationField.tsx'

interface PostOrganisationFieldProps {
  value: { id: string; name: string }
  /** Receives undefined for the user's own organisation. */
  onPlace: (organisationId: string | undefined) => void
}

export function PostOrganisationField({ value, onPlace }: PostOrganisationFieldProps) {
  const t = useT()
  const { post } = useSession()
  const [q, setQ] = useState('')
  const searchText = q.trim()
  const found = useOperation(findPlaces, { query: { q: searchText } }, { keep: true, enabled: searchText !== '' })
  const own = { value: post?.organisationId ?? '', label: post?.organisationName ?? '', trail: t('console.posts.own') }
  const options = searchText === '' ? [own] : (found.data?.items ?? []).map(({ id, name, trail }) => ({ value: id, label: name, trail }))
  return (
    <Select
      className="exact"
      aria-label={t('console.posts.place')}
      showSearch={{ filterOption: false, onSearch: setQ }}
      suffixIcon={<CaretDownOutlined aria-hidden />}
      value={value.name === '' ? null : value.id}
      labelRender={() => value.name}
      placeholder={t('console.organisationField.placeholder')}
      notFoundContent={found.error?.message ?? t(found.isFetching ? 'shared.loading' : 'console.organisationField.none')}
      options={options}
      optionRender={renderOptionWithPath}
      onChange={(id: string) => onPlace(id === own.value ? undefined : id)}
    />
  )
}
