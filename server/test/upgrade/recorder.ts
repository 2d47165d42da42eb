/** Acts as demo users of a released version while its fixture is made, and records what they read. */
import sharp from 'sharp'
import { type Operation, placeOf, type ReturnsOf } from '#contract/operation'
import { demoId } from '#modules/directory/organisations'
import type { App, Config, Node } from '#platform'
import type { ImportInput, ImportWithRows } from '../drivers/importFile.ts'
import { Person } from '../harness/person.ts'
import { readResponse, type RecordedResponse } from './responses.ts'
import { signInDemoUser } from './secretary.ts'

export const provinceId = demoId('committee', '530000000000')
export const countyId = demoId('committee', '532530000000')
export const townId = demoId('committee', '532530102000')

/** A small JPEG of one colour. */
export const createPhoto = (background: string): Promise<Buffer> =>
  sharp({ create: { width: 64, height: 48, channels: 3, background } })
    .jpeg()
    .toBuffer()

/** The running release. Each function runs that release's code. */
export interface Release {
  http: App['http']
  zone: Config['zone']
  runQueuedJobs(name: string): Promise<void>
  catchUp(): Promise<void>
  getNode(id: string): Promise<Node>
  importFile(person: Person, input: ImportInput): Promise<ImportWithRows>
}

/** Reads from the release and keeps the responses. */
export class Recorder {
  readonly responses: RecordedResponse[] = []
  /** Signed-in users by phone. Each signs in once, because sign-in codes are rate-limited. */
  readonly people = new Map<string, Person>()
  readonly release: Release

  constructor(release: Release) {
    this.release = release
  }

  async signIn(phone: string): Promise<Person> {
    const person = this.people.get(phone) ?? new Person(this.release.http, await signInDemoUser(this.release.http, phone))
    this.people.set(phone, person)
    return person
  }

  async readUrl({ headers }: Person, url: string): Promise<unknown> {
    const body = await readResponse(this.release.http, { url, headers })
    this.responses.push({ url, headers, body })
    return body
  }

  read<O extends Operation>(person: Person, operation: O, params: Record<string, string> = {}, query = ''): Promise<ReturnsOf<O>> {
    const path = placeOf(operation).replaceAll(/:(\w+)/g, (_all, name: string) => params[name] ?? '')
    return this.readUrl(person, path + query) as Promise<ReturnsOf<O>>
  }

  /** Reads an HLS playlist and every playlist and segment that it names. */
  async readPlaylist(person: Person, url: string): Promise<void> {
    await this.readUrl(person, url)
    if (!url.includes('.m3u8')) return
    const { body } = await this.release.http.inject({ url, headers: person.headers })
    for (const name of new Set(body.match(/^[^#\n].*|(?<=URI=")[^"]+/gm)))
      await this.readPlaylist(person, name.startsWith('/') ? name : url.replace(/[^/]+$/, name))
  }
}
