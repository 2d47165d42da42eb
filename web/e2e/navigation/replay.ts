/** Checks a page for a user without a browser, by sending the requests that it sent for other users. */
import type { Operation } from '#contract/operation'
import type { AnyInput } from '../../shared/client.ts'
import type { RecordedRequest } from './recording.ts'
import { sendRequest } from './sendRequest.ts'
import { Substitution } from './substitution.ts'
import type { User } from './users.ts'
import type { Visit } from './visit.ts'

/** The frame around each page sends these. The replay takes identifiers from them, but their lists are not the page's content. */
const frameOperations = ['identity.me', 'notifications.listNotifications', 'organisations.getOrganisation', 'provisions.listProvisions']
/** These only decide which buttons a page has. */
const buttonOperations = ['cases.listOpenable', 'exports.listExports']

/** The paths of the lists that have rows, and of the objects that are not null. Rows are not searched. */
function listFilledParts(value: unknown, path: string): string[] {
  if (typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return value.length > 0 ? [path] : []
  return [path, ...Object.entries(value).flatMap(([key, part]) => listFilledParts(part, `${path}.${key}`))]
}

const contentOf = ({ operation: { id }, output }: RecordedRequest): string[] =>
  frameOperations.includes(id) || buttonOperations.includes(id) ? [] : listFilledParts(output, id)

/** Replays pages for one user. A request that several pages share is sent once. */
export class Replayer {
  readonly #url: string
  readonly #user: User
  readonly #responses = new Map<string, Promise<unknown>>()

  constructor(url: string, user: User) {
    this.#url = url
    this.#user = user
  }

  /**
   * Finds a visit that also holds for this user: each of its requests succeeds, no list that had rows is now empty, and the browser
   * has rendered rows of each list that has some.
   * @param visits successful visits to one layout of a page
   * @returns undefined if only the browser can tell, because a page may avoid a refused request, or have content beside an empty list
   */
  async findMatchingVisit(visits: readonly Visit[], mayBeEmpty: boolean): Promise<Visit | undefined> {
    const rendered = new Set(visits.flatMap(({ requests }) => requests.flatMap(contentOf)))
    for (const visit of visits) {
      const replayed = await this.#replay(visit)
      if (replayed === undefined) continue
      const keepsContent = [...replayed].every(([recorded, request]) => {
        const content = contentOf(request)
        return contentOf(recorded).every((part) => content.includes(part))
      })
      const hasNewContent = [...replayed.values()].flatMap(contentOf).some((part) => !rendered.has(part))
      if ((keepsContent || mayBeEmpty) && !hasNewContent) return visit
    }
    return undefined
  }

  /** @returns the replay of each recorded request, or undefined if one fails or cannot be rewritten for this user */
  async #replay({ user, requests }: Visit): Promise<Map<RecordedRequest, RecordedRequest> | undefined> {
    const substitution = new Substitution(user.post, this.#user.post)
    const replayed = new Map<RecordedRequest, RecordedRequest>()
    while (replayed.size < requests.length) {
      const ready = requests.flatMap((recorded) => {
        const input = replayed.has(recorded) ? undefined : substitution.apply(recorded.input)
        return input === undefined ? [] : [{ recorded, input }]
      })
      if (ready.length === 0) return undefined
      for (const { recorded, input } of ready) {
        const output = await this.#send(recorded.operation, input)
        if (output === undefined) return undefined
        substitution.learn(recorded.output, output)
        replayed.set(recorded, { ...recorded, input, output })
      }
    }
    return replayed
  }

  #send(operation: Operation, input: AnyInput): Promise<unknown> {
    const key = JSON.stringify([operation.id, input])
    const response = this.#responses.get(key) ?? sendRequest(this.#url, this.#user.headers, operation, input)
    this.#responses.set(key, response)
    return response
  }
}
