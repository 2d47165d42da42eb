/** `#contract/floating`, with the exports that it had in release 148b933. */
export * from '../../party-life/floating.ts'
export { getOpening, HostPlace, HostPlaceInput, listHosts, openToGuests, putHostPlace } from '../../party-life/hosts.ts'
