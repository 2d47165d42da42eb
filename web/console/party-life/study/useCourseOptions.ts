import { listAssignableCourses } from '#contract/party-life/courses'
import { useOperation } from '../../../shared/query.ts'

/** Returns the courses that an organisation's members can open, as options of a `Select`. */
export function useCourseOptions(organisationId: string): { value: string; label: string }[] {
  const { data } = useOperation(listAssignableCourses, { params: { organisationId } })
  return data?.items.map(({ id, title }) => ({ value: id, label: title })) ?? []
}
