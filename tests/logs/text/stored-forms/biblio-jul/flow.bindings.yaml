# Which lines of the log are the arrows of flow.mmd. In a phrase, * is any text and {name} is a value.
messages:
  # 1 line, good.log:4: mars 09, 2026 10:15:01 AM fr.biblio.Guichet INFOS: vérifier disponibilité
  vérifier disponibilité: { line: 'INFOS: vérifier disponibilité' }

  # 1 line, good.log:6: mars 09, 2026 10:15:02 AM fr.biblio.Guichet INFOS: réserver exemplaire
  réserver exemplaire: { line: 'INFOS: réserver exemplaire' }

  # 1 line, good.log:8: mars 09, 2026 10:15:03 AM fr.biblio.Guichet INFOS: créer prêt
  créer prêt: { line: 'INFOS: créer prêt' }

  # 1 line, good.log:10: mars 09, 2026 10:15:04 AM fr.biblio.Guichet INFOS: imprimer reçu
  imprimer reçu: { line: 'INFOS: imprimer reçu' }
