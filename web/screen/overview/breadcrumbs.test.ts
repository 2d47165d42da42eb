import { expect, test } from 'vitest'
import { buildBreadcrumbs } from './breadcrumbs.ts'

const breadcrumb = (id: string) => ({ id, name: `${id}委` })
const overview = { organisationId: 'town', shortName: 'town委', trail: ['province', 'county', 'town'].map(breadcrumb) }
const post = (id: string) => ({ organisationId: id, organisationName: `${id}委` })

test("breadcrumbs start at the post's organisation", () => {
  expect(buildBreadcrumbs(post('county'), 'town', overview).map(({ id }) => id)).toEqual(['county', 'town'])
  expect(buildBreadcrumbs(post('town'), 'town', overview)).toEqual([breadcrumb('town')])
})

test("breadcrumbs are the same whether or not the server's trail includes the organisation itself", () => {
  expect(buildBreadcrumbs(post('province'), 'town', { ...overview, trail: overview.trail.slice(0, 2) })).toEqual(
    buildBreadcrumbs(post('province'), 'town', overview),
  )
})

test("breadcrumbs include the post's organisation before the data has loaded", () => {
  expect(buildBreadcrumbs(post('county'), 'county', undefined)).toEqual([breadcrumb('county')])
  expect(buildBreadcrumbs(post('county'), 'town', undefined)).toEqual([breadcrumb('county'), { id: 'town', name: '…' }])
})
