/** The demo's four guided tours. Each step signs in as a demo user and opens a page. */
import type { ReturnsOf } from '#contract/operation'
import type { listDemoPeople } from '#contract/portal/identity'
import { loadLocal, saveLocal } from '../device.ts'
import { signInAsDemoUser } from './signIn.ts'

export type DemoPerson = ReturnsOf<typeof listDemoPeople>['items'][number]

/** A user with a generated phone number is found `offset` places after the user with `phone`. */
type Step = [phone: string, path: string, offset?: number]

/** The texts are `demoGuide.steps.<tour>.<index>`. */
const tours = {
  village: [
    ['19900000001', '/'],
    ['19900000004', '/'],
    ['19900000002', '/'],
    ['19900000031', '/console'],
  ],
  floating: [
    ['19900000021', '/'],
    ['19900000025', '/'],
    ['19900000022', '/console'],
    ['19900000024', '/console'],
  ],
  assessment: [
    ['19900000034', '/console'],
    ['19900000034', '/console', 2],
    ['19900000034', '/', 1],
    ['19900000033', '/screen'],
  ],
  report: [
    ['19900000071', '/snap'],
    ['19900000072', '/console'],
    ['19900000074', '/'],
    ['19900000071', '/'],
    ['19900000081', '/console'],
  ],
} satisfies Record<string, Step[]>

export type TourId = keyof typeof tours
const tourIds = Object.keys(tours) as TourId[]

export interface TourStep {
  tour: TourId
  index: number
  person: DemoPerson
  path: string
}

/** The steps of a tour. Empty where its users do not exist, as on the intranet. */
export const listSteps = (tour: TourId, people: readonly DemoPerson[]): TourStep[] =>
  tours[tour].flatMap(([phone, path, offset = 0]: Step, index) => {
    const place = people.findIndex((each) => each.phone === phone)
    const person = place < 0 ? undefined : people[place + offset]
    return person === undefined ? [] : { tour, index, person, path }
  })

export const listFirstSteps = (people: readonly DemoPerson[]): TourStep[] => tourIds.flatMap((tour) => listSteps(tour, people)[0] ?? [])

const storageValue = ({ tour, index }: TourStep): string => `${tour}.${index}`

/** The step that this device opened last. */
export const findCurrentStep = (people: readonly DemoPerson[]): TourStep | undefined =>
  tourIds.flatMap((tour) => listSteps(tour, people)).find((step) => storageValue(step) === loadLocal('tour'))

/** Signs in as the step's user and loads its page. @throws Problem if the sign-in fails */
export async function openStep(step: TourStep): Promise<void> {
  await signInAsDemoUser(step.person.phone)
  saveLocal('tour', storageValue(step))
  location.assign(step.path)
}
