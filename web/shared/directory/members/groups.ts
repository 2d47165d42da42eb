/** Hooks for listing and editing a branch's party groups (党小组), shared by the phone app and the console. */
import { useState } from 'react'
import { listGroups, putGroup } from '#contract/directory/groups'
import type { ReturnsOf } from '#contract/operation'
import { newId } from '../../device.ts'
import { useDraft } from '../../form/draft.ts'
import { useLocalize, useT } from '../../i18n.ts'
import { optionsFrom, type Questions } from '../../questions.ts'
import { useAction, useOperation } from '../../query.ts'
import './sharedTranslations.ts'

export type Branch = ReturnsOf<typeof listGroups>
export type Group = Branch['items'][number]

export const useGroups = (organisationId: string) => useOperation(listGroups, { params: { organisationId } })

/** Returns display names by member ID, with extra detail for members who share a name. */
function useNames({ people }: Branch): Map<string, string> {
  const localize = useLocalize()
  const t = useT()
  return new Map(
    people.map(({ id, name, apart }) => [id, apart === null ? name : t('shared.groups.apart', { name, apart: localize(apart) })]),
  )
}

/** Formats a group's leader, if it has one, and its members. */
export function useGroupSummary(branch: Branch, { id, leaderId }: Group): { led: string | undefined; members: string } {
  const t = useT()
  const names = useNames(branch)
  const members = branch.people.flatMap((person) => (person.groupId === id ? (names.get(person.id) ?? []) : []))
  return {
    led: leaderId === null ? undefined : t('shared.groups.ledBy', { name: names.get(leaderId) }),
    members: members.length === 0 ? t('shared.groups.nobody') : members.join(t('shared.confirmers.and')),
  }
}

/**
 * Manages the form for a new or existing group.
 * @param onDone called after the group is saved or ended
 * @param draftName stores the input as a draft under this name
 */
export function useGroupForm(
  organisationId: string,
  branch: Branch,
  group: Group | undefined,
  onDone: () => void,
  draftName: string | null = null,
) {
  const t = useT()
  const names = useNames(branch)
  const saveAction = useAction(putGroup)
  const [groupId] = useState(() => group?.id ?? newId())
  const numbers = t('shared.groups.numbers').split(' ')
  const defaultName = numbers
    .map((number) => t('shared.groups.usual', { number }))
    .find((each) => !branch.items.some((known) => known.name === each))
  const stored = branch.items.find(({ id }) => id === groupId) ?? group
  const edit = useDraft(draftName, {
    name: stored?.name ?? defaultName ?? '',
    memberIds: branch.people.filter((person) => person.groupId === groupId).map(({ id }) => id),
    leaderId: stored?.leaderId ?? '',
    version: stored?.version,
  })
  const { value: typed, change } = edit
  const { name, memberIds, version } = typed
  const leaderId = memberIds.includes(typed.leaderId) ? typed.leaderId : ''
  const nameOf = (id: string) => names.get(id) ?? ''
  const labels = {
    name: t('shared.groups.name'),
    memberIds: { label: t('shared.groups.members'), format: (ids: string[]) => ids.map(nameOf).join(t('shared.confirmers.and')) },
    leaderId: { label: t('shared.groups.leader'), format: nameOf },
  }
  function finish(): void {
    edit.clear()
    onDone()
  }
  const put = (ended: boolean) =>
    void saveAction
      .run({ params: { organisationId, groupId }, body: { name, memberIds, leaderId: leaderId || null, ended, version } })
      .then(finish, () => {})
  return {
    value: { ...typed, leaderId },
    change,
    about: { name: { type: 'text', label: t('shared.groups.name'), longest: 40 } } satisfies Questions<typeof typed>,
    led: {
      leaderId: {
        type: 'one of',
        label: t('shared.groups.leader'),
        hint: t('shared.groups.leaderHint'),
        none: t('shared.groups.noLeader'),
        ...optionsFrom(memberIds.map((id) => [id, names.get(id) ?? ''])),
      },
    } satisfies Questions<typeof typed>,
    error: (field: string) => saveAction.problem?.of(`body.${field}`),
    memberIds,
    setMemberIds: (ids: string[]) => change({ memberIds: ids }),
    /** The selectable members, each labelled with the group they would leave. */
    people: branch.people.map(({ id, groupId: other }) => {
      const from = other === groupId ? undefined : branch.items.find((each) => each.id === other)?.name
      const displayName = names.get(id) ?? ''
      return { value: id, name: from === undefined ? displayName : t('shared.groups.from', { name: displayName, group: from }) }
    }),
    save: () => put(false),
    end: () => put(true),
    /** The props of `EditConflict`. */
    conflict: { edit, labels, problem: saveAction.problem },
    busy: saveAction.busy,
    problem: saveAction.problem,
  }
}
