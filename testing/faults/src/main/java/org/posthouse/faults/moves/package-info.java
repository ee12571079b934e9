/// The clients and checks of the campaign `moves`.
package org.posthouse.faults.moves;
